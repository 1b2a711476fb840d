using System.Net.Sockets;

namespace Platform.Http;

/// <summary>What a tool cannot reach.</summary>
[Flags]
public enum Confined
{
    None = 0,

    /// <summary>Files outside its folder, except programs and fonts.</summary>
    Files = 1,
    Network = 2,
    Both = Files | Network,
}

/// <summary>The child process that is started like a tool, and tries what no tool should be able to do.</summary>
public static class ConfinementProbe
{
    public const string Argument = "try-confinement";

    /// <summary>The file that lies beside its working folder.</summary>
    internal const string Outside = "outside";

    /// <summary>Added to the exit code, which tells a result from a crash.</summary>
    private const int Finished = 64;

    public static int Run() =>
        Finished
        + (int)(
            (IsDenied(static () => File.OpenRead($"../{Outside}")) ? Confined.Files : Confined.None)
            | (
                IsDenied(static () => new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp))
                    ? Confined.Network
                    : Confined.None
            )
        );

    /// <summary>Null if the trial did not run to its end.</summary>
    internal static Confined? ResultOf(int? exitCode) =>
        exitCode - Finished is >= 0 and <= (int)Confined.Both and var result ? (Confined)result : null;

    private static bool IsDenied(Func<IDisposable> open)
    {
        try
        {
            open().Dispose();
            return false;
        }
        catch (Exception denied)
            when (denied is UnauthorizedAccessException or FileNotFoundException or SocketException)
        {
            return true;
        }
    }
}
