// Subscribes a local HTTP endpoint, and checks what it gets with the stock validators of SNS and of Standard Webhooks:
// webhook_validator.js ENDPOINT CERTIFICATE_HOST CA_FILE
'use strict';

const assert = require('node:assert');
const { on, once } = require('node:events');
const { readFileSync } = require('node:fs');
const http = require('node:http');
const https = require('node:https');
const { text } = require('node:stream/consumers');
const { promisify } = require('node:util');
const { SNS } = require('@aws-sdk/client-sns');
const MessageValidator = require('sns-validator');
const { Webhook } = require('standardwebhooks');

const [endpoint, certificateHost, caFile] = process.argv.slice(2);
https.globalAgent.options.ca = readFileSync(caFile);
const validator = new MessageValidator(new RegExp(`^${certificateHost}$`));
const validate = promisify(validator.validate.bind(validator));
const sns = new SNS({ endpoint, region: 'us-east-1' });

async function check(SignatureVersion) {
  const server = http.createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const requests = on(server, 'request');
  const { TopicArn } = await sns.createTopic({ Name: `signed-${SignatureVersion}`, Attributes: { SignatureVersion } });
  const Endpoint = `http://127.0.0.1:${server.address().port}/`;
  const { SubscriptionArn } = await sns.subscribe({ TopicArn, Protocol: 'http', Endpoint, ReturnSubscriptionArn: true });
  const webhook = new Webhook((await sns.getSubscriptionAttributes({ SubscriptionArn })).Attributes.SigningSecret);

  async function next(type) {
    const [request, response] = (await requests.next()).value;
    const body = await text(request);
    response.end();
    const message = await validate(webhook.verify(body, request.headers));
    return message.Type === type ? message : next(type);
  }

  await sns.confirmSubscription({ TopicArn, Token: (await next('SubscriptionConfirmation')).Token });
  const Message = 'Grüße, "世界" 😀\n\\';
  await sns.publish({ TopicArn, Subject: 'Betreff ä', Message });
  const got = await next('Notification');
  assert.deepStrictEqual([got.Message, got.SignatureVersion], [Message, SignatureVersion]);
  await assert.rejects(validate({ ...got, Message: 'changed' }));
  console.log(`version ${SignatureVersion} is valid`);
}

Promise.all(['1', '2'].map(check)).then(() => process.exit(0));
