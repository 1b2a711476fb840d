using System.Buffers;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Web.Hosting;

/// <summary>Looks at what a client sends first, and leaves all of it to be read.</summary>
internal static class FirstBytes
{
    /// <summary>Null where the client leaves or stays silent, or the server stops.</summary>
    /// <param name="judge">Answers null while it needs more.</param>
    public static async ValueTask<T?> PeekAsync<T>(
        ConnectionContext connection,
        ListenOptions listen,
        Func<ReadOnlySequence<byte>, T?> judge
    )
        where T : struct
    {
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(
            connection.Features.GetRequiredFeature<IConnectionLifetimeNotificationFeature>().ConnectionClosedRequested
        );
        waiting.CancelAfter(listen.KestrelServerOptions.Limits.KeepAliveTimeout);
        var input = connection.Transport.Input;
        try
        {
            while (true)
            {
                var read = await input.ReadAsync(waiting.Token);
                var verdict = judge(read.Buffer);
                input.AdvanceTo(read.Buffer.Start, verdict is null ? read.Buffer.End : read.Buffer.Start);
                if (verdict is not null || read.IsCompleted)
                {
                    return verdict;
                }
            }
        }
        catch (Exception fault) when (fault is OperationCanceledException or IOException)
        {
            return null;
        }
    }
}
