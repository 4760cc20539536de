// This target is empty. `swift build` accepts only one product, so `Scripts/build programs` builds this target, which
// depends on all the programs. They compile in parallel, and the benchmarks' executables are left out.
