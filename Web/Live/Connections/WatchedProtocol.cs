using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace Web.Live;

/// <summary>
/// Wraps SignalR's protocol for one connection. It counts incoming messages and unbindable calls against the
/// connection's <see cref="ErrorBudget"/>. It also lets a room send its events (frames) to a connection that joins it
/// only after the answer to Join has gone out, so that no frame overtakes that answer.
/// </summary>
public sealed class WatchedProtocol(IHubProtocol inner, LiveConnection connection, Action<LiveConnection> onSpent)
    : IHubProtocol
{
    public string Name => inner.Name;
    public int Version => inner.Version;
    public TransferFormat TransferFormat => inner.TransferFormat;

    public bool IsVersionSupported(int version) => inner.IsVersionSupported(version);

    public ReadOnlyMemory<byte> GetMessageBytes(HubMessage message) => inner.GetMessageBytes(message);

    public void WriteMessage(HubMessage message, IBufferWriter<byte> output)
    {
        inner.WriteMessage(message, output);
        if (message is CompletionMessage { Result: Joined { Seat: { } seat } })
        {
            connection.MarkReadyAfterFlush(seat);
        }
    }

    public bool TryParseMessage(
        ref ReadOnlySequence<byte> input,
        IInvocationBinder binder,
        [NotNullWhen(true)] out HubMessage? message
    )
    {
        if (!inner.TryParseMessage(ref input, binder, out message))
        {
            return false;
        }

        var isBudgetSpent =
            connection.Errors.CountMessage()
            || (message is InvocationBindingFailureMessage && connection.Errors.CountError());
        if (isBudgetSpent)
        {
            onSpent(connection);
        }

        // Every few seconds, each listener acknowledges the audio bytes that it got, so that it is sent more. Handle
        // that here and pass on a ping instead, because creating a hub instance for it would cost more than everything
        // else.
        if (
            message
                is InvocationMessage { Target: nameof(ActivityHub.Heard), InvocationId: null, Arguments: [int bytes] }
            && connection.Voice is { } voice
        )
        {
            voice.Listening?.Listener?.Confirm(bytes);
            message = PingMessage.Instance;
        }

        // Stop reading from a connection that has been aborted.
        return connection.Gone ? throw new InvalidDataException("The connection is closing.") : true;
    }
}
