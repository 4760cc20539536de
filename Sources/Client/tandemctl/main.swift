import OperatorCommands

await Tandemctl.main()
