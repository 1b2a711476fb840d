using System.Runtime.InteropServices;

namespace Platform.Http;

/// <summary>
/// Takes the network away from the calling thread and all that it starts, with seccomp(2). Landlock would leave UDP and, on
/// most kernels, local sockets such as the database's.
/// </summary>
internal static class SocketFilter
{
    private const int SetSeccomp = 22;
    private const int FilterMode = 2;

    private const ushort Load = 0x20;
    private const ushort IfEqual = 0x15;
    private const ushort IfAtLeast = 0x35;
    private const ushort And = 0x54;
    private const ushort Return = 0x06;

    private const uint NumberAt = 0;
    private const uint ArchitectureAt = 4;
    private const uint FamilyAt = 16;
    private const uint TypeAt = 24;

    private const uint Allow = 0x7FFF0000;
    private const uint DoNothing = 0x00050000;
    private const uint Deny = DoNothing | 13;

    private const uint X32Calls = 0x40000000;
    private const uint IoUringSetup = 425;
    private const uint Local = 1;
    private const uint Stream = 1;
    private const uint TypeMask = 0xF;

    /// <summary>False if the kernel cannot.</summary>
    public static bool Apply()
    {
        var calls = RuntimeInformation.ProcessArchitecture switch
        {
            Architecture.X64 => new Calls(
                0xC000003E,
                Socket: 41,
                Connect: 42,
                Bind: 49,
                Listen: 50,
                MakeSpecialFile: [88, 266, 133, 259]
            ),
            Architecture.Arm64 => new Calls(
                0xC00000B7,
                Socket: 198,
                Connect: 203,
                Bind: 200,
                Listen: 201,
                MakeSpecialFile: [36, 33]
            ),
            _ => null,
        };
        if (calls is null)
        {
            return false;
        }

        Step[] steps =
        [
            new(Load, 0, 0, ArchitectureAt),
            .. Unless(calls.Architecture, Deny),
            new(Load, 0, 0, NumberAt),
            new(IfAtLeast, 0, 1, X32Calls),
            new(Return, 0, 0, Deny),
            .. When(IoUringSetup, Deny),
            .. When(calls.Connect, Deny),
            // When it collects the result, the hub would follow a link, or wait at a pipe for ever.
            .. calls.MakeSpecialFile.SelectMany(static call => When(call, Deny)),
            // LibreOffice does not start unless it can listen in /tmp for its next instance.
            .. When(calls.Bind, DoNothing),
            .. When(calls.Listen, DoNothing),
            .. Unless(calls.Socket, Allow),
            new(Load, 0, 0, FamilyAt),
            .. Unless(Local, Deny),
            new(Load, 0, 0, TypeAt),
            new(And, 0, 0, TypeMask),
            .. Unless(Stream, Deny),
            new(Return, 0, 0, Allow),
        ];
        using var pinned = new PinnedGCHandle<Step[]>(steps);
        var filter = new Filter((ushort)steps.Length, Marshal.UnsafeAddrOfPinnedArrayElement(steps, 0));
        return Control(SetSeccomp, FilterMode, filter, 0, 0) == 0;
    }

    private static Step[] When(uint value, uint answer) => [new(IfEqual, 0, 1, value), new(Return, 0, 0, answer)];

    private static Step[] Unless(uint value, uint answer) => [new(IfEqual, 1, 0, value), new(Return, 0, 0, answer)];

    /// <param name="MakeSpecialFile">The forms of symlink(2) and mknod(2).</param>
    private sealed record Calls(
        uint Architecture,
        uint Socket,
        uint Connect,
        uint Bind,
        uint Listen,
        uint[] MakeSpecialFile
    );

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Step(ushort Code, byte SkipIfTrue, byte SkipIfFalse, uint Value);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Filter(ushort Length, nint Steps);

    [DllImport("libc", EntryPoint = "prctl")]
    private static extern int Control(int option, nint mode, in Filter filter, nint fourth, nint fifth);
}
