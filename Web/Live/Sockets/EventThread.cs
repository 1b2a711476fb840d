using System.Net.Sockets;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Web.Live;

/// <summary>
/// The runtime's thread that waits for all sockets. Reading a ping there costs less than waking another thread for it. Anything
/// else must <see cref="LeaveAsync"/> first, because every socket waits while this thread works.
/// </summary>
public static class EventThread
{
    // The public switch covers a whole process, including HTTP and the database. This one is internal (Socket.Unix.cs in
    // dotnet/runtime). Where it is missing, as on Windows, pings only cost more.
    private static readonly Action<Socket, bool>? PreferInline = typeof(Socket)
        .GetProperty("PreferInlineCompletions", BindingFlags.Instance | BindingFlags.NonPublic)
        ?.SetMethod?.CreateDelegate<Action<Socket, bool>>();

    /// <summary>From now on, whoever awaits this socket continues on the event thread.</summary>
    public static void Serve(Socket socket) => PreferInline?.Invoke(socket, true);

    /// <summary>Continues on the thread pool.</summary>
    public static ConfiguredTaskAwaitable LeaveAsync() =>
        Task.CompletedTask.ConfigureAwait(
            Thread.CurrentThread.IsThreadPoolThread ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.ForceYielding
        );
}
