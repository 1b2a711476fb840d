using Modules.Meetings;
using Modules.Study;
using Platform.Http;
using Silo.Commands;

// A round over thousands of sockets holds a thread for a while. On one core the pool would have no other, and the grains
// would answer after it. More than three cost a tenth more processor time, because each piece of work wakes another.
// Set in the project file, the number could not be raised while the database is silent (PostgresPools).
ThreadPool.SetMinThreads(3, 3);

// Windows writes in its code page, which outside China has no Chinese.
if (OperatingSystem.IsWindows())
{
    WindowsConsole.UseUtf8();
}

return args switch
{
    // The hub starts itself once more to confine a converter, and to work on a file that a member sent.
    [ToolLauncher.Argument, var required, .. { Length: > 0 } command] => ToolLauncher.Run(required, command),
    [ConfinementProbe.Argument] => ConfinementProbe.Run(),
    [TrackedChanges.Argument] => TrackedChanges.Run(),
    [SlideDrawer.Argument] => SlideDrawer.Run(),
    [ScanDrawer.Argument] => ScanDrawer.Run(),
    [PdfText.Argument] => PdfText.Run(),
    // StartArguments in Silo.csproj.
    ["--demo-by-default", .. var given] => await CommandLine.RunAsync(
        given is [] ? ["run", "--demo", "--data", "artifacts/demo"] : given
    ),
    _ => await CommandLine.RunAsync(args),
};
