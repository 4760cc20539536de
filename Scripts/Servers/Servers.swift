// This target is empty. It is like Programs without tandem-lab, which `make run` builds only after Tandem has started.
