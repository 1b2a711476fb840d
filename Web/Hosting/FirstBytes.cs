using System.Buffers;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Web.Hosting;

/// <summary>
/// Lets Kestrel connection middleware inspect the first bytes that a client sends, without consuming them.
/// </summary>
internal static class FirstBytes
{
    /// <summary>Returns the verdict, or null if the client leaves or stays silent, or the server stops.</summary>
    /// <param name="judge">Returns its verdict, or null while it needs more bytes.</param>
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
