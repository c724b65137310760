AWSTemplateFormatVersion: "2010-09-09"
Transform: AWS::Serverless-2016-10-31

Resources:
  Orders:
    Type: AWS::SNS::Topic
    Properties:
      Subscription:
        - {Protocol: sqs, Endpoint: !GetAtt Invoices.Arn}

  Invoices:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: 5
      RedrivePolicy: {deadLetterTargetArn: !GetAtt DeadLetters.Arn, maxReceiveCount: 2}

  DeadLetters:
    Type: AWS::SQS::Queue

  InvoicesPolicy:
    Type: AWS::SQS::QueuePolicy
    Properties:
      Queues: [!Ref Invoices]
      PolicyDocument:
        Statement:
          - Effect: Allow
            Principal: {Service: sns.amazonaws.com}
            Action: sqs:SendMessage
            Resource: !GetAtt Invoices.Arn
            Condition: {ArnEquals: {"aws:SourceArn": !Ref Orders}}

  Bill:
    Type: AWS::Serverless::Function
    Properties:
      Runtime: python3.12
      CodeUri: .
      Handler: bill.handle
      Events:
        Invoice:
          Type: SQS
          Properties:
            Queue: !GetAtt Invoices.Arn
            BatchSize: 10
            FunctionResponseTypes: [ReportBatchItemFailures]

Outputs:
  Topic:
    Value: !Ref Orders
