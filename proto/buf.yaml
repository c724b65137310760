# Style and compatibility of the three contracts; run by every `./mvnw verify`.
version: v2
modules:
  - path: src/main/proto
  - path: internal/src/main/proto
lint:
  use:
    - STANDARD
  except:
    # Requests and replies are shared on purpose where two calls mean the same thing.
    - RPC_REQUEST_RESPONSE_UNIQUE
    - RPC_REQUEST_STANDARD_NAME
    - RPC_RESPONSE_STANDARD_NAME
    # queue.proto hands its parts on, so that in languages with a module for each file one module has all.
    - IMPORT_NO_PUBLIC
breaking:
  use:
    # The strictest set: source, JSON and wire stay compatible.
    - FILE
