// Written by GoldenBytesTests with REWRITE_GOLDEN=1; its comment says when that is right.
extension GoldenBytes {
    static let customer = """
        customer event met
          0115656d61696c3a7a6f65406578616d706c652e6f7267
        customer event changed
          0201045a6fc3ab0104676f6c64010474696572013101097265636f7264696e67010000ceeeb540060001046d656e7504
          15656d61696c3a7a6f65406578616d706c652e6f72671170686f6e653a2b343933303132333435360b68616e646c653a
          407a6f651065787465726e616c49643a63726d3a37
        customer event told
          030212637573746f6d657253746172744576656e740000ceeeb54006000103632d3901096d6564696154797065046368
          617400000c6f726465722e706c61636564405457efb5400600000001c09eb4f4b54006000000
        customer event told (2)
          030212637573746f6d657253746172744576656e740000ceeeb54006000103632d3901096d6564696154797065046368
          617400000c6f726465722e706c61636564405457efb5400600000001c09eb4f4b540060000010103632d390104676f6c
          64
        customer event told (3)
          030212637573746f6d657253746172744576656e740000ceeeb54006000103632d3901096d6564696154797065046368
          617400000c6f726465722e706c61636564405457efb5400600000001c09eb4f4b540060000010203632d39010103616e
          6e
        customer event told (4)
          030212637573746f6d657253746172744576656e740000ceeeb54006000103632d3901096d6564696154797065046368
          617400000c6f726465722e706c61636564405457efb5400600000001c09eb4f4b540060000010303632d38
        customer event merged
          0405702d7a6f65
        customer event unmerged
          0505702d7a6f65
        customer event joined
          060105702d7a6f65
        customer event joined (2)
          0600
        customer event erased
          08
        customer event timePassed
          07
        customer event restored
          090104
        customer command view
          01
        customer command met
          0215656d61696c3a7a6f65406578616d706c652e6f7267
        customer command create
          0301045a6fc3ab0104676f6c64010474696572013101097265636f7264696e67010000ceeeb540060001046d656e7504
          15656d61696c3a7a6f65406578616d706c652e6f72671170686f6e653a2b343933303132333435360b68616e646c653a
          407a6f651065787465726e616c49643a63726d3a37
        customer command change
          04ac0201045a6fc3ab0104676f6c64010474696572013101097265636f7264696e67010000ceeeb540060001046d656e
          7500
        customer command recovered
          0505000000
        customer command tell
          060212637573746f6d657253746172744576656e740000ceeeb54006000103632d3901096d6564696154797065046368
          617400000c6f726465722e706c61636564405457efb5400600000001c09eb4f4b54006000000
        customer command tell (2)
          0600010103632d390104676f6c64
        customer command merge
          0705702d7a6f65
        customer command unmerge
          0805702d7a6f65
        customer command join
          0905702d7a6f65
        customer command leave
          0a05702d7a6f65
        customer command add
          0b12637573746f6d657253746172744576656e740000ceeeb54006000103632d3901096d656469615479706504636861
          740000
        customer command erase
          0c
        customer command due
          0d
        customer command copy
          0e
        customer command restore
          0f0104
        customer command putAside
          10010000ceeeb54006003312637573746f6d657253746172744576656e740000ceeeb54006000103632d390000100109
          6d65646961547970650463686174
        customer command confirm
          110b68616e646c653a407a6f65
        customer reply done
          01
        customer reply view
          0205702d7a6f650100ceeeb54006000415656d61696c3a7a6f65406578616d706c652e6f72671170686f6e653a2b3439
          33303132333435360b68616e646c653a407a6f651065787465726e616c49643a63726d3a3701045a6fc3ab0104676f6c
          64010474696572013101097265636f7264696e67010000ceeeb540060001046d656e7501000000000000
        customer reply unknown
          03
        customer reply changedMeanwhile
          04
        customer reply isMerged
          0505702d7a6f65
        customer reply crowded
          06
        customer reply copy
          070104
        state of nobody
          0100000000000000000000000000
        state of a customer
          01010000ceeeb54006000415656d61696c3a7a6f65406578616d706c652e6f72671170686f6e653a2b34393330313233
          3435360b68616e646c653a407a6f651065787465726e616c49643a63726d3a3701045a6fc3ab0104676f6c6401047469
          6572013101097265636f7264696e67010000ceeeb540060001046d656e75020212637573746f6d657253746172744576
          656e740000ceeeb54006000103632d3901096d6564696154797065046368617400000c6f726465722e706c6163656440
          5457efb5400600000001c09eb4f4b5400600000103632d39018084eceeb5400600010103616e6e0104676f6c640000
        state of one with something sealed
          01010000ceeeb54006000000000000000112637573746f6d657253746172744576656e740000ceeeb54006000103632d
          3900001001096d656469615479706504636861740000000000
        state of two in one
          01010000ceeeb5400600011170686f6e653a2b34393330313233343536000000000100000000000105702d62656e
        state of one in another
          01010000ceeeb5400600011170686f6e653a2b343933303132333435360000000001000000000105702d62656e00
        identifier event held
          0105702d7a6f65
        identifier event letGo
          0205702d7a6f65
        identifier event mentioned
          0303632d3901
        identifier event reserved
          0405702d7a6f65
        identifier event reservationEnded
          0505702d7a6f65
        identifier command holders
          01
        identifier command resolve
          0205702d7a6f65
        identifier command hold
          0305702d7a6f65
        identifier command letGo
          0405702d7a6f65
        identifier command recovered
          0505000000
        identifier command mentions
          06
        identifier command mention
          0703632d3900
        identifier command reserve
          0805702d7a6f6501
        identifier command cancel
          0905702d7a6f65
        identifier command due
          0a
        state free
          010000
        state mentioned
          01000103632d39
        state reserved
          020205702d62656e05702d7a6f650000010024c2efb5400600
        state held
          010205702d7a6f6505702d62656e00
        erasure event asked
          010105702d7a6f65
        erasure event noted
          02010100
        erasure event backedUp
          0301
        erasure event registered
          0401610162
        erasure event unregistered
          050161
        erasure event confirmed
          06010161
        erasure event retained
          070105702d7a6f65010b68616e646c653a407a6f65
        erasure event identifiersPurged
          0802
        erasure event protectionsCompleteSet
          0901
        erasure event conversationsKept
          0a01
        erasure event redactionBegan
          0b0163
        erasure event redactionCopied
          0c0163
        erasure event holdersListed
          0d
        erasure command pending
          01
        erasure command find
          0201
        erasure command ask
          030105702d7a6f65
        erasure command note
          04ac020002
        erasure command readKeys
          05
        erasure command wroteKeys
          0602
        erasure command register
          0701610162
        erasure command unregister
          080161
        erasure command confirm
          090101610162
        erasure command conversationErased
          0a01630164
        erasure command retain
          0b0105702d7a6f65010b68616e646c653a407a6f65
        erasure command retained
          0c0105702d7a6f650170
        erasure command identifiersPurged
          0d02
        erasure command setProtectionsComplete
          0e0100
        erasure command askKeepingConversations
          0f0105702d7a6f65
        erasure command redactionBegan
          100163
        erasure command redactionCopied
          110163
        erasure command holdersListed
          12
        state nothing to forget
          01000000
        state of two to be forgotten
          010403010105702d7a6f650000ceeeb54006000100c0c6fbeeb540060004020105702d62656e4042ddeeb54006000000
          4042ddeeb540060002030105702d7a6f658084eceeb540060000008084eceeb540060003010100000000000000
        state with an erasure participant
          02000000010161016200
        state with redactions
          0501000000000000010163010100000000000000
        state with all holders listed
          06000000000000000000
        thread event begun
          0103632d39
        thread event letGo
          02
        thread command current
          01
        thread command begin
          0203632d390103632d38
        thread command letGo
          0303632d39
        thread command recovered
          0405000000
        state of a thread
          010103632d39
        audit command note
          010000ceeeb540060003616e6e0d637573746f6d65722e72656164026e31
        audit command due
          02
        audit command intervene
          030000ceeeb540060003616e6e13636f6e766572736174696f6e2e61737369676e026e3104026331056e6f7274680106
          757267656e74010777616974696e67010573616c657300000001037a6f65000000
        audit command restore
          04010000ceeeb5400600020102
        state of an audit
          01
        keys event made
          0102010200
        keys event termBegun
          020203040060a50cca400600
        keys event timePassed
          03
        keys event erased
          04
        keys command view
          01
        keys command make
          020000ceeeb540060001008761f2b5400600
        keys command restore
          03010500
        keys command due
          04
        keys command erase
          05
        state of a customer's keys
          01020102010060a50cca400600020304
        """
}
