openapi: 3.0.3
info:
  title: Stator
  version: 1.0.0
  description: |
    Stator is a leaderless, eventually consistent key-value store. Any node can serve any request on port 8443, over
    HTTPS. Clients trust the CA in the store's `ca.crt`.

    A key has 1 to 1,024 bytes. A value is any bytes, with a content type. Concurrent writes leave several versions of
    a key, which a get returns with the status `300`. Merge them, and put the result with the `Stator-Context` of that
    answer. Most generated clients report a `300` as an error that holds the body and the headers. A JSON object that
    is written only by patches needs no merging: the store merges its fields.

    Errors are `application/problem+json`; the schema `Problem` lists their types. A method that is not described here
    gets `405` with `Allow`, and an unknown path gets `404`. An unknown query parameter gets `400`. The names of
    headers in responses are in lower case.

    Later releases may add fields, problem types and other values to responses. For that reason the schemas of responses
    allow additional properties, and list their known values in `x-extensible-enum` and not in `enum`.
tags:
  - name: keys
    description: These operations read and write keys.
  - name: cluster
    description: These operations describe the store and its ring.
security:
  - {}
  - gateway: []
paths:
  /v1/keys/{key}:
    get:
      operationId: getValue
      tags: [keys]
      summary: Get the value of a key
      description: |
        The response is `200` for one version, `300` for several, and `404` for none. Each has a `Stator-Context` for
        the next write. An `Accept` that names `application/json` or `multipart/mixed` chooses the format of a `300`,
        and allows a single value of any type. The fields that patches have set are one version: a JSON object with
        sorted names.
      parameters:
        - $ref: '#/components/parameters/Key'
        - $ref: '#/components/parameters/VersionOfRead'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Value'}
        '300': {$ref: '#/components/responses/Siblings'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
    head:
      operationId: headValue
      tags: [keys]
      summary: Get the headers of a value
      parameters:
        - $ref: '#/components/parameters/Key'
        - $ref: '#/components/parameters/VersionOfRead'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/ValueHead'}
        '300': {$ref: '#/components/responses/SiblingsHead'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/ProblemHead'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ProblemHead'}
        '406': {$ref: '#/components/responses/ProblemHead'}
        '412': {$ref: '#/components/responses/ProblemHead'}
        '413': {$ref: '#/components/responses/ProblemHead'}
        '414': {$ref: '#/components/responses/ProblemHead'}
        '417': {$ref: '#/components/responses/ProblemHead'}
        '431': {$ref: '#/components/responses/ProblemHead'}
        '500': {$ref: '#/components/responses/ProblemHead'}
        '501': {$ref: '#/components/responses/ProblemHead'}
        '503': {$ref: '#/components/responses/ProblemHead'}
        '504': {$ref: '#/components/responses/ProblemHead'}
    put:
      operationId: putValue
      tags: [keys]
      summary: Write the value of a key
      description: |
        Without `Stator-Context` the put replaces all earlier versions. With one it replaces the versions that the
        context has seen. It replaces the fields of patches in the same way, by a plain value. The response is `204`;
        `200` and `300` need `Prefer: return=representation`.
      parameters:
        - $ref: '#/components/parameters/Key'
        - $ref: '#/components/parameters/Context'
        - $ref: '#/components/parameters/WriteId'
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Expires'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
        - $ref: '#/components/parameters/ContentDigest'
        - $ref: '#/components/parameters/ReprDigest'
        - $ref: '#/components/parameters/Digest'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody: {$ref: '#/components/requestBodies/Value'}
      responses:
        '200': {$ref: '#/components/responses/Value'}
        '204': {$ref: '#/components/responses/WrittenAtPath'}
        '300': {$ref: '#/components/responses/Siblings'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '428': {$ref: '#/components/responses/TooManySiblings'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
        '507': {$ref: '#/components/responses/DiskFull'}
    patch:
      operationId: patchValue
      tags: [keys]
      summary: Set and remove fields of the JSON object of a key
      description: |
        The patch creates the key if needed. Concurrent changes of different top-level fields all stay. Of concurrent
        changes of one field, one wins, and a set wins over a removal. `Stator-Ttl` and `Stator-Expires` apply to the
        fields that the patch sets, and each field expires by itself. With `Stator-Ttl-Scope: object`, or with the
        patch `{}`, they also renew the other fields. An object has at most 1,000 fields, and at most 1 MiB or the
        store's `maxValueBytes`, whichever is less.

        The response is `204`; `200` and `300` need `Prefer: return=representation`. Its `ETag` is that of the whole
        object. If another write has followed the patch, as before a retry, or a whole object leaves fields of other
        writes, no condition matches the tag.
      parameters:
        - $ref: '#/components/parameters/Key'
        - $ref: '#/components/parameters/ContextOfPatch'
        - $ref: '#/components/parameters/WriteId'
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Expires'
        - $ref: '#/components/parameters/TtlScope'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
        - $ref: '#/components/parameters/ContentDigest'
        - $ref: '#/components/parameters/ReprDigest'
        - $ref: '#/components/parameters/Digest'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        description: |
          The body is a JSON merge patch (RFC 7396). The type `application/vnd.stator.fields+json` is for imports: its
          object replaces earlier versions as a put does, and is stored as fields.
        required: true
        content:
          application/merge-patch+json:
            schema: {$ref: '#/components/schemas/MergePatch'}
          application/json:
            schema: {$ref: '#/components/schemas/MergePatch'}
          application/vnd.stator.fields+json:
            schema: {$ref: '#/components/schemas/Fields'}
      responses:
        '200': {$ref: '#/components/responses/Value'}
        '204': {$ref: '#/components/responses/Written'}
        '300': {$ref: '#/components/responses/Siblings'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '428': {$ref: '#/components/responses/TooManySiblings'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
        '507': {$ref: '#/components/responses/DiskFull'}
    post:
      operationId: touchValue
      tags: [keys]
      summary: Renew the TTL of a key
      description: |
        A touch has `Stator-Ttl` or `Stator-Expires`, and no body. Each value, sibling and field that has a TTL and has
        not expired then lasts at least that long. A touch shortens no TTL, gives none to a value without one, and
        undoes no concurrent write or delete. It makes no version, and may always be sent again.

        The response is `204`, or `404` for a key without a value; `200` and `300` need `Prefer: return=representation`.
      parameters:
        - $ref: '#/components/parameters/Key'
        - $ref: '#/components/parameters/TtlOfTouch'
        - $ref: '#/components/parameters/ExpiresOfTouch'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Value'}
        '204': {$ref: '#/components/responses/Renewed'}
        '300': {$ref: '#/components/responses/Siblings'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
        '507': {$ref: '#/components/responses/DiskFull'}
    delete:
      operationId: deleteValue
      tags: [keys]
      summary: Delete a key
      description: |
        Without `Stator-Context` the delete removes all earlier versions. With one it removes the versions that the
        context has seen. The response is `204` also for a key that does not exist.
      parameters:
        - $ref: '#/components/parameters/Key'
        - $ref: '#/components/parameters/Context'
        - $ref: '#/components/parameters/WriteId'
        - $ref: '#/components/parameters/Retry'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '204': {$ref: '#/components/responses/Deleted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '428': {$ref: '#/components/responses/TooManySiblings'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
        '507': {$ref: '#/components/responses/DiskFull'}
  /v1/keys:
    get:
      operationId: listKeys
      tags: [keys]
      summary: List keys, or get the key that the query names
      description: |
        Without `key` the response is a page of the keys that have a value, as `application/x-ndjson`. Each line is a
        `KeyLine`. Until the end of the list, the last line has only `after`: ask for the next page with it and the
        same `prefix`. A page may be short or empty and still have a cursor. Keys come in ring order, and a list is
        not a snapshot.

        With `key` the request is the same as `getValue`. Only this form takes `version`, `If-Match` and
        `If-None-Match`, and it does not take the parameters of a list, such as `prefix` and `limit`.
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Values'
        - $ref: '#/components/parameters/Segment'
        - $ref: '#/components/parameters/AllReplicas'
        - $ref: '#/components/parameters/Sums'
        - $ref: '#/components/parameters/ValuesSince'
        - $ref: '#/components/parameters/KeyInsteadOfList'
        - $ref: '#/components/parameters/VersionOfRead'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/KeysOrValue'}
        '300': {$ref: '#/components/responses/Siblings'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
    head:
      operationId: headKeys
      tags: [keys]
      summary: Get the headers of a list, or of the key that the query names
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Values'
        - $ref: '#/components/parameters/Segment'
        - $ref: '#/components/parameters/AllReplicas'
        - $ref: '#/components/parameters/Sums'
        - $ref: '#/components/parameters/ValuesSince'
        - $ref: '#/components/parameters/KeyInsteadOfList'
        - $ref: '#/components/parameters/VersionOfRead'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/KeysOrValueHead'}
        '300': {$ref: '#/components/responses/SiblingsHead'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/ProblemHead'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ProblemHead'}
        '406': {$ref: '#/components/responses/ProblemHead'}
        '412': {$ref: '#/components/responses/ProblemHead'}
        '413': {$ref: '#/components/responses/ProblemHead'}
        '414': {$ref: '#/components/responses/ProblemHead'}
        '417': {$ref: '#/components/responses/ProblemHead'}
        '431': {$ref: '#/components/responses/ProblemHead'}
        '500': {$ref: '#/components/responses/ProblemHead'}
        '501': {$ref: '#/components/responses/ProblemHead'}
        '503': {$ref: '#/components/responses/ProblemHead'}
        '504': {$ref: '#/components/responses/ProblemHead'}
    put:
      operationId: putValueByQuery
      tags: [keys]
      summary: Write the key that the query names
      description: |
        The request is the same as `putValue`.
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/Context'
        - $ref: '#/components/parameters/WriteId'
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Expires'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
        - $ref: '#/components/parameters/ContentDigest'
        - $ref: '#/components/parameters/ReprDigest'
        - $ref: '#/components/parameters/Digest'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody: {$ref: '#/components/requestBodies/Value'}
      responses:
        '200': {$ref: '#/components/responses/Value'}
        '204': {$ref: '#/components/responses/Written'}
        '300': {$ref: '#/components/responses/Siblings'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '405': {$ref: '#/components/responses/MethodNotAllowed'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '428': {$ref: '#/components/responses/TooManySiblings'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
        '507': {$ref: '#/components/responses/DiskFull'}
    patch:
      operationId: patchValueByQuery
      tags: [keys]
      summary: Patch the key that the query names
      description: |
        The request is the same as `patchValue`.
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/ContextOfPatch'
        - $ref: '#/components/parameters/WriteId'
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Expires'
        - $ref: '#/components/parameters/TtlScope'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
        - $ref: '#/components/parameters/ContentDigest'
        - $ref: '#/components/parameters/ReprDigest'
        - $ref: '#/components/parameters/Digest'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody:
        description: |
          The body is a JSON merge patch (RFC 7396). The type `application/vnd.stator.fields+json` is for imports: its
          object replaces earlier versions as a put does, and is stored as fields.
        required: true
        content:
          application/merge-patch+json:
            schema: {$ref: '#/components/schemas/MergePatch'}
          application/json:
            schema: {$ref: '#/components/schemas/MergePatch'}
          application/vnd.stator.fields+json:
            schema: {$ref: '#/components/schemas/Fields'}
      responses:
        '200': {$ref: '#/components/responses/Value'}
        '204': {$ref: '#/components/responses/Written'}
        '300': {$ref: '#/components/responses/Siblings'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '405': {$ref: '#/components/responses/MethodNotAllowed'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '428': {$ref: '#/components/responses/TooManySiblings'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
        '507': {$ref: '#/components/responses/DiskFull'}
    post:
      operationId: touchValueByQuery
      tags: [keys]
      summary: Renew the TTL of the key that the query names
      description: |
        The request is the same as `touchValue`.
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/TtlOfTouch'
        - $ref: '#/components/parameters/ExpiresOfTouch'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Value'}
        '204': {$ref: '#/components/responses/Renewed'}
        '300': {$ref: '#/components/responses/Siblings'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '405': {$ref: '#/components/responses/MethodNotAllowed'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
        '507': {$ref: '#/components/responses/DiskFull'}
    delete:
      operationId: deleteValueByQuery
      tags: [keys]
      summary: Delete the key that the query names
      description: |
        The request is the same as `deleteValue`.
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/Context'
        - $ref: '#/components/parameters/WriteId'
        - $ref: '#/components/parameters/Retry'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '204': {$ref: '#/components/responses/Deleted'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '405': {$ref: '#/components/responses/MethodNotAllowed'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '428': {$ref: '#/components/responses/TooManySiblings'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/TimedOut'}
        '507': {$ref: '#/components/responses/DiskFull'}
  /v1/batch:
    post:
      operationId: runBatch
      tags: [keys]
      summary: Run up to 1,000 gets, puts, patches, touches and deletes
      description: |
        A batch is not a transaction. Each operation succeeds or fails as its single request would, so check the
        `status` of every result. Operations on one key run in their order, and the others run concurrently. Two
        operations must not write the same key. A request has at most 8 MiB. A header that stands for a field of an
        operation, such as `Stator-Context`, gets `400`.

        Nothing of a batch is applied if its response is `400`, `413`, `415` or `503`. If no response arrives, the
        outcome of every write is unknown: give each write a `writeId`, and retry the batch with `Stator-Retry: true`.
      parameters:
        - $ref: '#/components/parameters/Retry'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Deadline'
        - $ref: '#/components/parameters/ContentDigest'
        - $ref: '#/components/parameters/ReprDigest'
        - $ref: '#/components/parameters/Digest'
        - $ref: '#/components/parameters/ContentMd5'
      requestBody: {$ref: '#/components/requestBodies/Batch'}
      responses:
        '200': {$ref: '#/components/responses/BatchResults'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /v1/ring:
    get:
      operationId: getRing
      tags: [cluster]
      summary: Get the ring and its members
      parameters:
        - $ref: '#/components/parameters/Owners'
        - $ref: '#/components/parameters/IfRingChanged'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Ring'}
        '304': {$ref: '#/components/responses/RingNotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
    head:
      operationId: headRing
      tags: [cluster]
      summary: Get the headers of the same response
      parameters:
        - $ref: '#/components/parameters/Owners'
        - $ref: '#/components/parameters/IfRingChanged'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/RingHead'}
        '304': {$ref: '#/components/responses/RingNotModified'}
        '400': {$ref: '#/components/responses/ProblemHead'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/ProblemHead'}
        '414': {$ref: '#/components/responses/ProblemHead'}
        '417': {$ref: '#/components/responses/ProblemHead'}
        '431': {$ref: '#/components/responses/ProblemHead'}
        '500': {$ref: '#/components/responses/ProblemHead'}
        '501': {$ref: '#/components/responses/ProblemHead'}
        '503': {$ref: '#/components/responses/ProblemHead'}
  /v1/ring/locate/{key}:
    get:
      operationId: locateKey
      tags: [cluster]
      summary: Get the partition and the owners of a key
      parameters:
        - $ref: '#/components/parameters/Key'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Location'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
    head:
      operationId: headLocation
      tags: [cluster]
      summary: Get the headers of the same response
      parameters:
        - $ref: '#/components/parameters/Key'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Head'}
        '400': {$ref: '#/components/responses/ProblemHead'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/ProblemHead'}
        '414': {$ref: '#/components/responses/ProblemHead'}
        '417': {$ref: '#/components/responses/ProblemHead'}
        '431': {$ref: '#/components/responses/ProblemHead'}
        '500': {$ref: '#/components/responses/ProblemHead'}
        '501': {$ref: '#/components/responses/ProblemHead'}
        '503': {$ref: '#/components/responses/ProblemHead'}
  /v1/ring/locate:
    get:
      operationId: locateKeyByQuery
      tags: [cluster]
      summary: Get the partition and the owners of the key that the query names
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Location'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
    head:
      operationId: headLocationByQuery
      tags: [cluster]
      summary: Get the headers of the same response
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Head'}
        '400': {$ref: '#/components/responses/ProblemHead'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/ProblemHead'}
        '414': {$ref: '#/components/responses/ProblemHead'}
        '417': {$ref: '#/components/responses/ProblemHead'}
        '431': {$ref: '#/components/responses/ProblemHead'}
        '500': {$ref: '#/components/responses/ProblemHead'}
        '501': {$ref: '#/components/responses/ProblemHead'}
        '503': {$ref: '#/components/responses/ProblemHead'}
  /v1/store:
    get:
      operationId: getStore
      tags: [cluster]
      summary: Get the name, settings and version of the store
      parameters:
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Store'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
    head:
      operationId: headStore
      tags: [cluster]
      summary: Get the headers of the same response
      parameters:
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Head'}
        '400': {$ref: '#/components/responses/ProblemHead'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/ProblemHead'}
        '414': {$ref: '#/components/responses/ProblemHead'}
        '417': {$ref: '#/components/responses/ProblemHead'}
        '431': {$ref: '#/components/responses/ProblemHead'}
        '500': {$ref: '#/components/responses/ProblemHead'}
        '501': {$ref: '#/components/responses/ProblemHead'}
        '503': {$ref: '#/components/responses/ProblemHead'}
  /v1/openapi.yaml:
    get:
      operationId: getOpenApi
      tags: [cluster]
      summary: Get this description
      parameters:
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/OpenApi'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '414': {$ref: '#/components/responses/TooLong'}
        '417': {$ref: '#/components/responses/ExpectationFailed'}
        '431': {$ref: '#/components/responses/HeadersTooLarge'}
        '500': {$ref: '#/components/responses/InternalError'}
        '501': {$ref: '#/components/responses/NotImplemented'}
        '503': {$ref: '#/components/responses/Unavailable'}
    head:
      operationId: headOpenApi
      tags: [cluster]
      summary: Get the headers of the same response
      parameters:
        - $ref: '#/components/parameters/Deadline'
      responses:
        '200': {$ref: '#/components/responses/Head'}
        '400': {$ref: '#/components/responses/ProblemHead'}
        '401': {$ref: '#/components/responses/Unauthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/ProblemHead'}
        '414': {$ref: '#/components/responses/ProblemHead'}
        '417': {$ref: '#/components/responses/ProblemHead'}
        '431': {$ref: '#/components/responses/ProblemHead'}
        '500': {$ref: '#/components/responses/ProblemHead'}
        '501': {$ref: '#/components/responses/ProblemHead'}
        '503': {$ref: '#/components/responses/ProblemHead'}
components:
  securitySchemes:
    gateway:
      type: http
      scheme: bearer
      description: The store has no authentication and ignores the token. A gateway in front of it may require one.
  parameters:
    Key:
      name: key
      in: path
      required: true
      description: |
        The key has 1 to 1,024 bytes, and is percent-decoded once. `a/b` and `a%2Fb` are the same key. Some clients and
        proxies rewrite paths with `//`, `.` or `..` as a segment, or a `/` at either end: name such keys in the query.
      schema: {type: string, minLength: 1, maxLength: 1024}
      example: breakfast
    KeyInQuery:
      name: key
      in: query
      required: true
      description: The key has 1 to 1,024 bytes. A `+` is a space, and a plus is `%2B`.
      schema: {type: string, minLength: 1, maxLength: 1024}
      example: carts/../7
    KeyInsteadOfList:
      name: key
      in: query
      description: The response is the value of this key, and not a list. A `+` is a space, and a plus is `%2B`.
      schema: {type: string, minLength: 1, maxLength: 1024}
    VersionOfRead:
      name: version
      in: query
      description: The response is this version of the key, or `404` once it is replaced.
      schema: {type: string}
    Prefix:
      name: prefix
      in: query
      description: The list has only keys that begin with these bytes.
      schema: {type: string, maxLength: 1024}
      example: carts/
    After:
      name: after
      in: query
      description: |
        The page begins at this cursor, which is in the last line of the previous page. An empty one gives the first
        page.
      schema: {type: string}
    Limit:
      name: limit
      in: query
      description: The page has at most this many keys. The default is 1,000, and more than 10,000 count as 10,000.
      schema: {type: integer, minimum: 1}
    Values:
      name: values
      in: query
      description: With `true` each line also has the `versions` of its key.
      schema: {type: boolean}
    Segment:
      name: segment
      in: query
      description: |
        The list has only this range of the ring. It is an index from 0 and a count, which is at most the number of
        partitions. The segments of one count have each key once, and can be listed in parallel.
      schema: {type: string, pattern: '^[0-9]{1,9}/[0-9]{1,9}$'}
      example: 0/4
    AllReplicas:
      name: allReplicas
      in: query
      description: With `true` the list asks all reachable replicas of a key. It still needs responses from only R.
      schema: {type: boolean}
    Sums:
      name: sums
      in: query
      description: With `true` each line of the list begins with a `sum`.
      schema: {type: boolean}
    ValuesSince:
      name: valuesSince
      in: query
      description: |
        The list may leave out all but `sum` and the key of a key that does not seem changed since this time. It needs
        `values=true` and `sums=true`.
      schema: {type: string, format: date-time}
    Owners:
      name: owners
      in: query
      description: With `true` the response also has the owners of each partition.
      schema: {type: boolean}
    Context:
      name: Stator-Context
      in: header
      description: The write replaces the versions that this context has seen. It is from a response about the same key.
      schema: {type: string, minLength: 1}
    ContextOfPatch:
      name: Stator-Context
      in: header
      description: |
        A body of the type `application/vnd.stator.fields+json` replaces the versions that this context has seen. A
        merge patch with a context gets `400`.
      schema: {type: string, minLength: 1}
    WriteId:
      name: Stator-Write-Id
      in: header
      description: A write that is sent again with the same ID is the same write, at any node.
      schema: {type: string, pattern: '^[!-~]{1,64}$'}
    Retry:
      name: Stator-Retry
      in: header
      description: |
        Send `true` with a delete that has a write ID and is sent again, or may be. The delete then leaves a tombstone
        even if the key never existed, so that its other attempts are recognised. A batch applies it to all deletes.
      schema: {type: boolean}
    Ttl:
      name: Stator-Ttl
      in: header
      description: The value expires after this TTL, like `90s`, `15m`, `12h` or `30d`, from `1s` to `3650d`.
      schema: {type: string, pattern: '^[0-9]+(ms|s|m|h|d)$'}
    Expires:
      name: Stator-Expires
      in: header
      description: |
        The value expires at this time, within the next ten years. The time is RFC 3339 with a zone, an HTTP date, or
        seconds or milliseconds since 1970. `Stator-Ttl` takes precedence, except in the writes of an import.
      schema: {type: string, minLength: 1}
    TtlOfTouch:
      name: Stator-Ttl
      in: header
      description: The key lasts at least for this TTL, like `90s`, `15m`, `12h` or `30d`, from `1s` to `3650d`.
      schema: {type: string, pattern: '^[0-9]+(ms|s|m|h|d)$'}
    ExpiresOfTouch:
      name: Stator-Expires
      in: header
      description: |
        The key lasts at least until this time, within the next ten years. The time is RFC 3339 with a zone, an HTTP
        date, or seconds or milliseconds since 1970. `Stator-Ttl` takes precedence, and one of the two is required.
      schema: {type: string, minLength: 1}
    TtlScope:
      name: Stator-Ttl-Scope
      in: header
      description: |
        With `object` the TTL also renews the fields that the patch does not set, as a touch does. The default is
        `fields`. The header needs `Stator-Ttl` or `Stator-Expires`.
      schema: {type: string, enum: [fields, object]}
    Timeout:
      name: Stator-Timeout
      in: header
      description: The node works on the request for this long, like `500ms`. The default is `5s`, and the limit `10s`.
      schema: {type: string, pattern: '^0*[1-9][0-9]*(ms|s)$'}
    Deadline:
      name: Stator-Deadline
      in: header
      description: |
        After this time the node begins no request and decides no write, and answers `503`. The time is RFC 3339 with a
        zone, an HTTP date, or seconds or milliseconds since 1970.
      schema: {type: string, minLength: 1}
    IfMatch:
      name: If-Match
      in: header
      description: |
        The response is `412` unless the key has one of these ETags, which include their quotes. `*` matches any value.
        Two concurrent conditional writes may both succeed, and become siblings.
      schema: {type: string, minLength: 1}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: |
        If the key has one of these ETags, a read gets `304` and a write `412`. `*` matches any value. A write cannot
        have both this header and `If-Match`.
      schema: {type: string, minLength: 1}
    IfRingChanged:
      name: If-None-Match
      in: header
      description: If the ring still has one of these ETags, the request gets `304`.
      schema: {type: string, minLength: 1}
    Prefer:
      name: Prefer
      in: header
      description: With `return=representation` the response is that of a get after the write, if that finds a value.
      schema: {type: string}
    ContentDigest:
      name: Content-Digest
      in: header
      description: |
        The request gets `400` unless the body has this checksum, like `sha-256=:BASE64:`. The node checks `sha-512`,
        `sha-256`, `sha` and `md5`.
      schema: {type: string}
    ReprDigest:
      name: Repr-Digest
      in: header
      description: The header means the same as `Content-Digest`.
      schema: {type: string}
    Digest:
      name: Digest
      in: header
      description: The header means the same as `Content-Digest`.
      schema: {type: string}
    ContentMd5:
      name: Content-MD5
      in: header
      description: The request gets `400` unless the body has this MD5, in base64 or hexadecimal digits.
      schema: {type: string, minLength: 1}
  requestBodies:
    Value:
      description: |
        The body is the value, and may be empty. The store keeps the `Content-Type` with it. The limit is the store's
        `maxValueBytes`. A `Content-Encoding` gets `415`.
      required: true
      content:
        application/octet-stream:
          schema: {type: string, format: binary}
        '*/*': {}
    Batch:
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Batch'}
          example:
            operations:
              - {op: get, key: breakfast}
              - {op: put, key: lunch, value: c291cA==, contentType: text/plain}
              - {op: put, key: breakfast, value: dGVh, ifNoneMatch: '*'}
  headers:
    ETag:
      description: The tag identifies the version, or the set of versions, for `If-Match` and `If-None-Match`.
      required: true
      schema: {type: string}
      example: '"6f1c8a3e2d100b5a"'
    ETagOfRing:
      description: The weak tag identifies the members and owners, but not the health of the members.
      schema: {type: string}
    StatorSlow:
      description: The node finds the members with these addresses slow. Commas separate them.
      schema: {type: string}
    ETagOfKey:
      description: The response has the `ETag` if it is about one key.
      schema: {type: string}
    ETagOfWrite:
      description: The tag identifies the written version, or the whole object after a patch.
      schema: {type: string}
    LastModified:
      description: The version was written at this HTTP date.
      schema: {type: string}
    StatorContext:
      description: The context is an opaque version vector. Send it with the next write of the key.
      required: true
      schema: {type: string}
    StatorContextOfKey:
      description: A read of one key returns the context for the next write.
      schema: {type: string}
    StatorSiblings:
      description: The key has this many versions.
      required: true
      schema: {type: integer, minimum: 0}
    StatorSiblingsOfKey:
      description: The response has the number of versions if it is about one key.
      schema: {type: integer, minimum: 0}
    StatorExpires:
      description: The value expires at this HTTP date.
      schema: {type: string}
    StatorWrite:
      description: These owners and hints hold the write. A delete of a key that never existed may have none.
      schema: {type: string}
      example: owners=2; hinted=0; required=2
    StatorIncomplete:
      description: |
        A page of a list may lack keys: owners had no disk space, and the nodes that may store their writes did not
        answer. The value is a sentence that names these nodes.
      schema: {type: string}
    StatorPageBytes:
      description: A page of a list has this many bytes. A shorter body was cut off on its way.
      schema: {type: integer, minimum: 0}
    StatorTime:
      description: The node's clock shows this many milliseconds since 1970.
      schema: {type: integer, format: int64}
    StatorIgnored:
      description: These parts of the request had no effect. Commas separate their names.
      schema: {type: string}
    PreferenceApplied:
      description: The header is `return=representation` in the response to a put, patch or touch.
      schema: {type: string}
    Link:
      description: Each link leads to one version. Links that do not fit are left out; the body has all versions.
      schema: {type: string}
    Vary:
      description: The response depends on `Accept`.
      schema: {type: string}
    CacheControl:
      description: The header is `no-store` for problems, and `no-cache` for all other responses.
      schema: {type: string}
    RetryAfter:
      description: Send the request again after this many seconds.
      schema: {type: integer, minimum: 0}
    AcceptPatch:
      description: A patch may have this `Content-Type`.
      schema: {type: string}
    Allow:
      description: The path takes these methods.
      required: true
      schema: {type: string}
  responses:
    Value:
      description: The body is the value, with the `Content-Type` of its put. A patched object is `application/json`.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Last-Modified: {$ref: '#/components/headers/LastModified'}
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Stator-Expires: {$ref: '#/components/headers/StatorExpires'}
        Vary: {$ref: '#/components/headers/Vary'}
        Stator-Write: {$ref: '#/components/headers/StatorWrite'}
        Preference-Applied: {$ref: '#/components/headers/PreferenceApplied'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/octet-stream:
          schema: {type: string, format: binary}
        '*/*': {}
    KeysOrValue:
      description: |
        Without `key` the body is `application/x-ndjson`, with a `KeyLine` in each line. With `key` the body is the
        value, with the `Content-Type` of its put.
      headers:
        ETag: {$ref: '#/components/headers/ETagOfKey'}
        Last-Modified: {$ref: '#/components/headers/LastModified'}
        Stator-Context: {$ref: '#/components/headers/StatorContextOfKey'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblingsOfKey'}
        Stator-Expires: {$ref: '#/components/headers/StatorExpires'}
        Stator-Page-Bytes: {$ref: '#/components/headers/StatorPageBytes'}
        Stator-Incomplete: {$ref: '#/components/headers/StatorIncomplete'}
        Vary: {$ref: '#/components/headers/Vary'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/octet-stream:
          schema: {type: string, format: binary}
        # The range covers lists. If their type stood here, generated clients would accept no other type for values.
        '*/*': {}
    Siblings:
      description: The key has several versions. Merge them, and put the result with the `Stator-Context`.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Link: {$ref: '#/components/headers/Link'}
        Vary: {$ref: '#/components/headers/Vary'}
        Stator-Write: {$ref: '#/components/headers/StatorWrite'}
        Preference-Applied: {$ref: '#/components/headers/PreferenceApplied'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Siblings'}
        multipart/mixed:
          schema:
            type: string
            format: binary
            description: |
              Each part is a version, with `Content-Type`, `Content-Length`, `ETag`, `Last-Modified`, `Stator-Version`,
              and `Stator-Expires` if it expires. The node sends this format if `Accept` prefers it.
    NotModified:
      description: The key still has an ETag of `If-None-Match`.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Stator-Expires: {$ref: '#/components/headers/StatorExpires'}
        Vary: {$ref: '#/components/headers/Vary'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    Written:
      description: The value is written.
      headers:
        ETag: {$ref: '#/components/headers/ETagOfWrite'}
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Stator-Write: {$ref: '#/components/headers/StatorWrite'}
        Stator-Expires: {$ref: '#/components/headers/StatorExpires'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    WrittenAtPath:
      description: The value is written.
      headers:
        ETag: {$ref: '#/components/headers/ETagOfWrite'}
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Stator-Write: {$ref: '#/components/headers/StatorWrite'}
        Stator-Expires: {$ref: '#/components/headers/StatorExpires'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      links:
        get: {operationId: getValue, parameters: {key: $request.path.key}}
        touch: {operationId: touchValue, parameters: {key: $request.path.key}}
        replace:
          operationId: putValue
          parameters: {key: $request.path.key, Stator-Context: $response.header.Stator-Context}
        delete:
          operationId: deleteValue
          parameters: {key: $request.path.key, Stator-Context: $response.header.Stator-Context}
    Renewed:
      description: |
        The key is renewed. `Stator-Expires` is the expiry that it now has, or the earliest of its siblings, and is
        absent if the key does not expire. The `ETag` is unchanged, and the context covers no version.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Stator-Write: {$ref: '#/components/headers/StatorWrite'}
        Stator-Expires: {$ref: '#/components/headers/StatorExpires'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    Deleted:
      description: The key is deleted, or did not exist.
      headers:
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Stator-Write: {$ref: '#/components/headers/StatorWrite'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    BatchResults:
      description: The batch was accepted. Each result has its own `status`.
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/BatchResults'}
    Ring:
      description: The body is the ring as this node sees it.
      headers:
        ETag: {$ref: '#/components/headers/ETagOfRing'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Ring'}
    RingNotModified:
      description: The ring still has an ETag of `If-None-Match`.
      headers:
        ETag: {$ref: '#/components/headers/ETagOfRing'}
        Stator-Slow: {$ref: '#/components/headers/StatorSlow'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    Location:
      description: The body names the nodes that hold the key.
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/KeyLocation'}
    Store:
      description: The body describes the store.
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Store'}
    OpenApi:
      description: The body is this file.
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/yaml:
          schema: {type: string, format: binary}
    ValueHead:
      description: The key has one version.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Last-Modified: {$ref: '#/components/headers/LastModified'}
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Stator-Expires: {$ref: '#/components/headers/StatorExpires'}
        Vary: {$ref: '#/components/headers/Vary'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    KeysOrValueHead:
      description: The list can be read, or the key has one version.
      headers:
        ETag: {$ref: '#/components/headers/ETagOfKey'}
        Last-Modified: {$ref: '#/components/headers/LastModified'}
        Stator-Context: {$ref: '#/components/headers/StatorContextOfKey'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblingsOfKey'}
        Stator-Expires: {$ref: '#/components/headers/StatorExpires'}
        Vary: {$ref: '#/components/headers/Vary'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    SiblingsHead:
      description: The key has several versions.
      headers:
        ETag: {$ref: '#/components/headers/ETag'}
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Stator-Siblings: {$ref: '#/components/headers/StatorSiblings'}
        Link: {$ref: '#/components/headers/Link'}
        Vary: {$ref: '#/components/headers/Vary'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    Head:
      description: A get would succeed.
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    RingHead:
      description: A get of the ring would succeed.
      headers:
        ETag: {$ref: '#/components/headers/ETagOfRing'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    ProblemHead:
      description: A get would have a problem with this status.
      headers:
        Stator-Context: {$ref: '#/components/headers/StatorContextOfKey'}
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
    BadRequest:
      description: The request is malformed (`bad-request`), or does not use TLS (`tls-required`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Unauthorized:
      description: A gateway in front of the store requires a valid token. The store itself never sends this status.
    Forbidden:
      description: A gateway in front of the store forbids the request. The store itself never sends this status.
    NotFound:
      description: The key has no value, or not this version (`not-found`).
      headers:
        Stator-Context: {$ref: '#/components/headers/StatorContext'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    MethodNotAllowed:
      description: The path does not take the method (`method-not-allowed`). A write needs `key`.
      headers:
        Allow: {$ref: '#/components/headers/Allow'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    NotAcceptable:
      description: The response has none of the types in `Accept` (`not-acceptable`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Conflict:
      description: The key has a value from a put (`plain-value`), or the store takes no patches (`last-write-wins`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    ConditionFailed:
      description: "`If-Match` or `If-None-Match` does not hold (`condition-failed`)."
      headers:
        Stator-Context: {$ref: '#/components/headers/StatorContextOfKey'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    TooLarge:
      description: The body (`value-too-large`, `batch-too-large`) or the object (`object-too-large`) is too large.
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    TooLong:
      description: The key or the target is too long (`key-too-long`, `target-too-long`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    UnsupportedMediaType:
      description: |
        The body is encoded (`content-encoding`), a batch is not JSON (`content-type`), or a patch has an unknown type
        (`unsupported-media-type`).
      headers:
        Accept-Patch: {$ref: '#/components/headers/AcceptPatch'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    ExpectationFailed:
      description: The request expects something other than `100-continue` (`expectation-failed`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    TooManySiblings:
      description: >-
        The key has too many versions, and the write would add to them (`too-many-siblings`). Or versions have changed
        that the context names only by a hash (`context-outdated`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    HeadersTooLarge:
      description: The headers have more than 32 KiB (`headers-too-large`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    InternalError:
      description: The node failed to answer (`internal-error`). The outcome of a write is unknown.
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    NotImplemented:
      description: The body has a transfer coding other than `chunked` (`transfer-coding`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Unavailable:
      description: |
        The request was not applied (`overloaded`, `late`, `not-ready`, `too-few-stores`, `no-coordinator`,
        `condition-unchecked`, `older-release`). Retry it after `Retry-After`.
      headers:
        Retry-After: {$ref: '#/components/headers/RetryAfter'}
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    TimedOut:
      description: Too few nodes answered a read (`quorum-not-met`) or a write (`write-unknown`) in time.
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    DiskFull:
      description: Too few nodes have free disk space (`disk-full`).
      headers:
        Cache-Control: {$ref: '#/components/headers/CacheControl'}
        Stator-Time: {$ref: '#/components/headers/StatorTime'}
        Stator-Ignored: {$ref: '#/components/headers/StatorIgnored'}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
  schemas:
    Problem:
      type: object
      description: A problem describes an error (RFC 9457).
      required: [type, title, status, detail]
      additionalProperties: true
      properties:
        type: {$ref: '#/components/schemas/ProblemType'}
        title: {type: string, description: The title is the name of the status.}
        status: {type: integer, description: The response has this status.}
        detail: {type: string, description: The detail explains the error in plain text.}
        outcome: {$ref: '#/components/schemas/Outcome'}
        acks: {type: integer, description: This many nodes answered in time.}
        required: {type: integer, description: The request needs the answers of this many nodes.}
        siblings: {type: integer, description: The key has this many versions.}
        deleted: {type: boolean, description: The key had a value that has expired or was deleted.}
        unknownParameter: {type: string, description: The path takes no query parameter of this name.}
        operation: {type: integer, description: 'The operation with this index, counted from 0, made the batch fail.'}
      example:
        type: https://stator.dev/problems/condition-failed
        title: Precondition Failed
        status: 412
        detail: the condition does not hold
        outcome: not-applied
    ProblemType:
      type: string
      description: |
        The type is `https://stator.dev/problems/` and one of these names. Treat an unknown type by its status.

        | Name | Status | Meaning |
        |---|---|---|
        | `bad-request` | 400 | A header, context, query, field or percent-encoding is malformed. |
        | `tls-required` | 400 | The request uses HTTP without TLS. |
        | `not-found` | 404 | The key has no value, or not this version. |
        | `unknown-path` | 404 | The path does not exist. |
        | `method-not-allowed` | 405 | The path does not take the method. |
        | `not-acceptable` | 406 | The response has none of the types in `Accept`. |
        | `plain-value` | 409 | The key has a value from a put, so it cannot be patched. |
        | `last-write-wins` | 409 | A store with `LastWriteWins` takes no patches. |
        | `condition-failed` | 412 | The condition does not hold. |
        | `value-too-large` | 413 | The value is above the store's `maxValueBytes`. |
        | `object-too-large` | 413 | The object would have more than 1,000 fields, 1 MiB or `maxValueBytes`. A whole object may have 10,000 fields and `maxValueBytes`. |
        | `batch-too-large` | 413 | The batch has more than 1,000 operations or 8 MiB. |
        | `key-too-long` | 414 | The key has more than 1,024 bytes. |
        | `target-too-long` | 414 | The path and the query have more than 8 KiB. |
        | `content-encoding` | 415 | The body has a `Content-Encoding`. |
        | `content-type` | 415 | A batch from a browser is not `application/json`. |
        | `unsupported-media-type` | 415 | The `Content-Type` is not that of a patch. |
        | `expectation-failed` | 417 | The request expects something other than `100-continue`. |
        | `context-outdated` | 428 | Versions behind the hash in the context have changed. Get the key again. |
        | `too-many-siblings` | 428 | The key has too many versions. Get it, merge, and put with the context. |
        | `headers-too-large` | 431 | The headers have more than 32 KiB. |
        | `internal-error` | 500 | The node failed to answer, and its log says why. |
        | `transfer-coding` | 501 | The body has a transfer coding other than `chunked`. |
        | `overloaded` | 503 | This node, or one that the write needs, has too many requests or bytes in progress. |
        | `late` | 503 | The timeout or deadline passed before the node started the request or decided the write. |
        | `not-ready` | 503 | The node is starting, stopping or quarantined. |
        | `too-few-stores` | 503 | Fewer nodes are reachable, or have answered in time, than the write needs. |
        | `no-coordinator` | 503 | No owner of the key could coordinate the write. |
        | `condition-unchecked` | 503 | Too few owners answered to check the condition. |
        | `older-release` | 503 | Some owners run a release that does not know the request. |
        | `not-run` | 503 | The batch ended before this operation. Send it in another batch. |
        | `quorum-not-met` | 504 | Too few owners answered the read in time, or are connected. |
        | `write-unknown` | 504 | Too few nodes acknowledged the write in time. It may still appear. |
        | `disk-full` | 507 | Too few nodes have free disk space. |
      x-extensible-enum:
        - https://stator.dev/problems/bad-request
        - https://stator.dev/problems/tls-required
        - https://stator.dev/problems/not-found
        - https://stator.dev/problems/unknown-path
        - https://stator.dev/problems/method-not-allowed
        - https://stator.dev/problems/not-acceptable
        - https://stator.dev/problems/plain-value
        - https://stator.dev/problems/last-write-wins
        - https://stator.dev/problems/condition-failed
        - https://stator.dev/problems/value-too-large
        - https://stator.dev/problems/object-too-large
        - https://stator.dev/problems/batch-too-large
        - https://stator.dev/problems/key-too-long
        - https://stator.dev/problems/target-too-long
        - https://stator.dev/problems/content-encoding
        - https://stator.dev/problems/content-type
        - https://stator.dev/problems/unsupported-media-type
        - https://stator.dev/problems/expectation-failed
        - https://stator.dev/problems/too-many-siblings
        - https://stator.dev/problems/context-outdated
        - https://stator.dev/problems/headers-too-large
        - https://stator.dev/problems/internal-error
        - https://stator.dev/problems/transfer-coding
        - https://stator.dev/problems/overloaded
        - https://stator.dev/problems/late
        - https://stator.dev/problems/not-ready
        - https://stator.dev/problems/too-few-stores
        - https://stator.dev/problems/no-coordinator
        - https://stator.dev/problems/condition-unchecked
        - https://stator.dev/problems/older-release
        - https://stator.dev/problems/not-run
        - https://stator.dev/problems/quorum-not-met
        - https://stator.dev/problems/write-unknown
        - https://stator.dev/problems/disk-full
    Outcome:
      type: string
      description: |
        A failed write is `not-applied` or `unknown`. An unknown write may still appear, so send it again with the same
        write ID, and a delete also as a retry.
      x-extensible-enum: [not-applied, unknown]
    Siblings:
      type: object
      description: The key has these concurrent versions.
      required: [siblings]
      additionalProperties: true
      properties:
        siblings:
          type: array
          items: {$ref: '#/components/schemas/Version'}
    Version:
      type: object
      description: A version is one value of a key.
      required: [contentType, lastModified, value]
      additionalProperties: true
      properties:
        version: {type: string, description: The name is for the parameter `version`. Lists of keys leave it out.}
        contentType: {type: string, description: The put had this content type.}
        lastModified: {type: string, format: date-time, description: The version was written at this time.}
        expires: {type: string, format: date-time, description: The version expires at this time.}
        size: {type: integer, description: The value has this many bytes. Only the body of a `300` has the field.}
        value: {type: string, format: byte, description: The value is in base64.}
        fields: {type: boolean, description: The value is a JSON object whose fields patches have set.}
        fieldExpires: {$ref: '#/components/schemas/FieldExpires'}
      example:
        version: 6f1c8a3e2d100b5a
        contentType: text/plain
        lastModified: '2030-03-04T10:00:00.250Z'
        value: bWlsaw==
    MergePatch:
      type: object
      description: |
        Each member sets the field of its name, and `null` removes the field. A nested object is merged into the value
        of its field. A name has at most 512 bytes, and appears once.
      additionalProperties: {nullable: true}
      example: {tea: 2, jam: null}
    Fields:
      type: object
      description: The body has a whole object, and the times at which its fields expire.
      required: [value]
      additionalProperties: false
      properties:
        value: {type: object, description: Each member becomes a field., additionalProperties: {}}
        fieldExpires: {$ref: '#/components/schemas/FieldExpires'}
    FieldExpires:
      type: object
      description: The fields of these names expire at these times. A TTL of the request ends all fields.
      additionalProperties: {type: string, format: date-time}
      example: {tea: '2030-03-04T10:00:00.250Z'}
    KeyLine:
      type: object
      description: A line of a list describes a key, or it is the last line and has only `after`.
      additionalProperties: true
      properties:
        sum: {type: string, description: The line has this hash of the versions and their expiries with `sums=true`.}
        key: {type: string, description: The line has the key as text if the key is UTF-8.}
        keyBase64: {type: string, format: byte, description: The line has the key in base64 if the key is not UTF-8.}
        size: {type: integer, format: int64, description: The versions have this many bytes together.}
        lastModified: {type: string, format: date-time, description: The newest version was written at this time.}
        siblings: {type: integer, description: The key has this many versions.}
        versions:
          type: array
          description: The line has the versions with `values=true`.
          items: {$ref: '#/components/schemas/Version'}
        after: {type: string, description: The next page begins at this cursor.}
      example: {key: breakfast, size: 4, lastModified: '2030-03-04T10:00:00.250Z', siblings: 1}
    Batch:
      type: object
      description: A batch is a list of independent operations.
      required: [operations]
      additionalProperties: false
      properties:
        operations:
          type: array
          maxItems: 1000
          items: {$ref: '#/components/schemas/BatchOperation'}
    BatchOperation:
      type: object
      description: |
        An operation has either `key` or `keyBase64`. A field that does not belong to its `op` makes the batch fail with
        `400`. The node takes `null` as no field.
      required: [op]
      additionalProperties: false
      properties:
        op: {type: string, enum: [get, put, patch, touch, delete]}
        key: {type: string, minLength: 1, maxLength: 1024, description: The key is this text in UTF-8.}
        keyBase64: {type: string, format: byte, description: The key is these bytes in base64.}
        value:
          type: string
          format: byte
          description: |
            A put requires its value in base64, which may be empty. A patch requires its body in base64. Where a
            generated client takes a string for this field, the caller encodes the value.
        contentType:
          type: string
          description: |
            A put stores this type, by default `application/octet-stream`. The body of a patch has this type, by default
            `application/merge-patch+json`.
        ttl: {type: string, description: 'A put, patch or touch takes the field as `Stator-Ttl`.'}
        expires: {type: string, description: 'A put, patch or touch takes the field as `Stator-Expires`.'}
        ttlScope: {type: string, enum: [fields, object], description: A patch takes the field as `Stator-Ttl-Scope`.}
        context: {type: string, description: A write other than a touch takes the field as `Stator-Context`.}
        writeId: {type: string, description: A write takes the field as `Stator-Write-Id`.}
        retry: {type: boolean, description: A write takes the field as `Stator-Retry`.}
        ifMatch: {type: string, description: 'The field is an `etag` or `*`, as in `If-Match`.'}
        ifNoneMatch: {type: string, description: 'The field is an `etag` or `*`, as in `If-None-Match`.'}
    BatchResults:
      type: object
      description: The results are in the order of the operations.
      required: [results]
      additionalProperties: true
      properties:
        results:
          type: array
          items: {$ref: '#/components/schemas/BatchResult'}
      example:
        results:
          - status: 200
            context: AQ...
            etag: '"6f1c8a3e2d100b5a"'
            siblings: 1
            versions:
              - version: 6f1c8a3e2d100b5a
                contentType: text/plain
                lastModified: '2030-03-04T10:00:00.250Z'
                value: bWlsaw==
          - status: 204
            context: AQ...
            etag: '"3f6e54c44b0e9d35"'
            siblings: 1
            write: owners=2; hinted=0; required=2
          - status: 412
            type: https://stator.dev/problems/condition-failed
            title: Precondition Failed
            detail: the condition does not hold
            outcome: not-applied
    BatchResult:
      type: object
      description: A result is the response to one operation. From the status 400 on it has the fields of a `Problem`.
      required: [status]
      additionalProperties: true
      properties:
        status: {type: integer, description: The single request would have this status.}
        context: {type: string, description: Send the context with the next write of the key.}
        etag: {type: string, description: The tag is for `ifMatch` and `ifNoneMatch`.}
        siblings: {type: integer, description: The key has this many versions.}
        write: {type: string, description: 'These owners and hints hold the write, as in `Stator-Write`.'}
        expires: {type: string, format: date-time, description: What the write has set or renewed expires then.}
        ignored: {type: string, description: 'This field of the operation had no effect.'}
        versions:
          type: array
          description: A get has one version with the status 200, and several with 300.
          items: {$ref: '#/components/schemas/Version'}
        type: {$ref: '#/components/schemas/ProblemType'}
        title: {type: string, description: The title is the name of the status.}
        detail: {type: string, description: The detail explains the error in plain text.}
        outcome: {$ref: '#/components/schemas/Outcome'}
        acks: {type: integer, description: This many nodes answered in time.}
        required: {type: integer, description: The operation needs the answers of this many nodes.}
        deleted: {type: boolean, description: The key had a value that has expired or was deleted.}
    Ring:
      type: object
      description: The ring assigns the partitions of the keys to the members.
      required: [epoch, hash, clusterId, 'n', r, w, partitions, members]
      additionalProperties: true
      properties:
        epoch: {type: integer, format: int64, description: The epoch grows with each change of the ring.}
        hash: {type: string, description: Equal rings have the same hash.}
        clusterId: {type: string, description: The ID identifies the store.}
        'n': {type: integer, description: Each key has this many replicas.}
        r: {type: integer, description: A read needs this many responses.}
        w: {type: integer, description: A write needs this many acknowledgements.}
        partitions: {type: integer, description: The ring has this many partitions.}
        members:
          type: array
          items: {$ref: '#/components/schemas/Member'}
        owners:
          type: array
          description: With `owners=true` each partition has the names of its owners here, the coordinator first.
          items:
            type: array
            items: {type: string}
    Member:
      type: object
      description: A member is a node of the ring.
      required: [name, storeId, zone, weight, address, state, reachable, liveness, slow, disk, targetShare, actualShare]
      additionalProperties: true
      properties:
        name: {type: string}
        storeId: {type: string, description: The disk ID identifies the data directory of the node.}
        zone: {type: string}
        weight: {type: integer, description: The target share is proportional to the weight.}
        address: {type: string, description: The node serves this API at this URL.}
        state:
          type: string
          description: The state is `ACTIVE`, `LEAVING` or `LEFT`.
          x-extensible-enum: [ACTIVE, LEAVING, LEFT]
        reachable: {type: boolean, description: The responding node can reach the member.}
        liveness:
          type: string
          description: The member is `ALIVE`, `SUSPECT` or `DEAD`.
          x-extensible-enum: [ALIVE, SUSPECT, DEAD]
        slow: {type: boolean, description: A slow member is asked last.}
        disk:
          type: string
          description: The disk is `ok`, `filling`, `scarce`, `full` or `in_doubt` (quarantined).
          x-extensible-enum: [ok, filling, scarce, full, in_doubt]
        targetShare: {type: number, format: double, description: The member should own this share of the data.}
        actualShare: {type: number, format: double, description: The member owns this share of the data.}
    KeyLocation:
      type: object
      description: The location names the nodes that hold a key.
      required: [md5, partition, epoch, owners, fallbacks]
      additionalProperties: true
      properties:
        md5: {type: string, description: The key has this MD5 in hexadecimal digits.}
        partition: {type: integer, description: The key is in this partition.}
        epoch: {type: integer, format: int64, description: The ring has this epoch.}
        owners:
          type: array
          items: {$ref: '#/components/schemas/Replica'}
        fallbacks:
          type: array
          description: These nodes take hints for unreachable owners. The list has the first five.
          items: {$ref: '#/components/schemas/Replica'}
    Replica:
      type: object
      description: A replica is an owner or a fallback of a key.
      required: [name, storeId, address, up]
      additionalProperties: true
      properties:
        name: {type: string}
        storeId: {type: string, description: The disk ID identifies the data directory of the node.}
        address: {type: string, description: The node serves this API at this URL.}
        up: {type: boolean, description: The responding node can reach the node.}
    Store:
      type: object
      description: The store has this name and these settings.
      required: [name, clusterId, settings, version]
      additionalProperties: true
      properties:
        name: {type: string}
        clusterId: {type: string, description: The ID identifies the store.}
        settings: {$ref: '#/components/schemas/StoreSettings'}
        version: {type: string, description: The responding node runs this release.}
        links:
          type: array
          description: The responding node sees the links to other stores in these states.
          items: {$ref: '#/components/schemas/StoreLink'}
    StoreLink:
      type: object
      required: [name, state, lagSeconds, message]
      additionalProperties: true
      properties:
        name: {type: string, description: The linked store has this name in the list of links.}
        state:
          type: string
          description: The link is in this state.
          x-extensible-enum: [InStep, CatchingUp, Paused, Unreachable, Refused]
        lagSeconds: {type: integer, description: The oldest write that the node has yet to send has this age.}
        message: {type: string, description: The message gives the reason of the state. It may be empty.}
    StoreSettings:
      type: object
      required: [replication, partitions, conflictResolution, durability, limits]
      additionalProperties: true
      properties:
        replication: {$ref: '#/components/schemas/Replication'}
        partitions: {type: integer, description: The ring has this many partitions.}
        conflictResolution:
          type: string
          description: Concurrent writes are resolved by `Siblings` or `LastWriteWins`.
          x-extensible-enum: [Siblings, LastWriteWins]
        durability:
          type: string
          description: The durability is `Fsync` or `Buffered`.
          x-extensible-enum: [Fsync, Buffered]
        limits: {$ref: '#/components/schemas/Limits'}
    Replication:
      type: object
      required: [factor, readQuorum, writeQuorum, quorum]
      additionalProperties: true
      properties:
        factor: {type: integer, description: Each key has this many replicas.}
        readQuorum: {type: integer, description: A read needs this many responses.}
        writeQuorum: {type: integer, description: A write needs this many acknowledgements.}
        quorum:
          type: string
          description: Fallbacks count for a `Sloppy` quorum, and not for a `Strict` one.
          x-extensible-enum: [Sloppy, Strict]
    Limits:
      type: object
      required: [maxValueBytes, maxSiblings]
      additionalProperties: true
      properties:
        maxValueBytes: {type: integer, description: A value has at most this many bytes.}
        maxSiblings: {type: integer, description: A key has at most this many versions.}
