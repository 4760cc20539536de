name: By number or identifier, then by code
steps:
  - id: who
    type: authenticate
    numberAction: by-phone
    identifierAction: by-account
    verifyAction: check-pin
    retries: 1
    codeRetries: 1
    unidentified: stranger
    unverified: doubtful
    optOut: declined
    failure: outage
  - {id: known, type: end}
  - {id: stranger, type: end}
  - {id: doubtful, type: end}
  - {id: declined, type: end}
  - {id: outage, type: end}
tests:
  - name: A known number is asked only for the code
    context: {customer: {phone: +4930123456}}
    replies: ["1234"]
    results: [{step: who, value: {id: ada, name: Ada}}, {step: who, value: {valid: true}}]
    expect:
      path: [who, known]
      says: [PIN]
      attributes:
        authentication: Identified and verified
        authenticationMethod: number
        authenticationAttempts: "1"
        customerIdentifier: ada
        customerName: Ada
  - name: An unknown number, and the right identifier at the second try
    context: {customer: {phone: +4930123456}}
    replies: ["41", "42", "1234"]
    results: [{step: who}, {step: who}, {step: who, value: {id: ada}}, {step: who, value: {valid: true}}]
    expect:
      path: [who, known]
      says: [account number, did not match, account number, PIN]
      attributes: {authentication: Identified and verified, authenticationMethod: entered, authenticationAttempts: "3"}
  - name: Letters use up the retries without a lookup
    replies: [abc, def]
    expect:
      path: [who, stranger]
      attributes: {authentication: Not identified or verified, authenticationFailure: identifier}
  - name: The code has retries of its own
    replies: [abc, "42", "1111", "2222"]
    results: [{step: who, value: {id: ada}}, {step: who, value: {valid: false}}]
    expect: {path: [who, doubtful], attributes: {authentication: Identified only, authenticationFailure: code}}
  - name: Star opts out
    replies: ["*"]
    expect: {path: [who, declined], attributes: {authenticationFailure: optOut}}
  - name: A timeout is not repeated
    replies: [{timeout: true}]
    expect: {path: [who, stranger]}
  - name: A failed lookup proves nothing
    replies: ["42", "1234"]
    results: [{step: who, value: {id: ada}}, {step: who, exit: failure}]
    expect:
      path: [who, outage]
      attributes: {authentication: Not identified or verified, authenticationFailure: backend}
  - name: A verified call is not asked again
    context: {conversation: {mediaType: voice, attributes: {authentication: Identified and verified}}}
    expect: {path: [who, known]}
  - name: An identified call is asked only for the code
    context: {conversation: {mediaType: voice, attributes: {authentication: Identified only, customerIdentifier: ada}}}
    replies: ["1234"]
    results: [{step: who, value: {valid: true}}]
    expect: {path: [who, known], attributes: {authentication: Identified and verified}}
  - name: A chat's attributes are not trusted
    context: {conversation: {mediaType: chat, attributes: {authentication: Identified and verified}}}
    expect: {status: message, says: [account number], attributes: {authentication: Not identified or verified}}
# The data actions of all cases take the input "key".
findings:
  - contract /steps/0/numberAction the data action "by-phone" must take phone, and need no other input
  - contract /steps/0/identifierAction the data action "by-account" must take identifier,
  - contract /steps/0/verifyAction the data action "check-pin" must take id and code,
---
name: Without the optional actions and exits
steps:
  - {id: who, type: authenticate, identifierAction: by-account, unidentified: stranger}
  - {id: known, type: end}
  - {id: stranger, type: end}
tests:
  - name: Everyone is asked, and no code follows
    context: {customer: {phone: +4930123456}}
    replies: ["42"]
    results: [{step: who, value: {id: ada}}]
    expect: {path: [who, known], attributes: {authentication: Identified only}}
  - {name: Three retries, replies: [a, b, c], expect: {status: message}}
  - {name: No fourth retry, replies: [a, b, c, d], expect: {path: [who, stranger]}}
  - {name: Opted out, replies: ["*"], expect: {path: [who, stranger]}}
  - {name: A failed lookup, replies: ["42"], results: [{step: who, exit: failure}], expect: {path: [who, stranger]}}
findings: [contract /steps/0/identifierAction]
