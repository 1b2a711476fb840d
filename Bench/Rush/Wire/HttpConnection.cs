namespace Bench.Rush;

internal abstract class HttpConnection(Device device) : TlsConnection(device)
{
    public virtual bool IsUsable => Failure is null;

    /// <summary>Answers <see cref="Reply.None"/> where the connection ends first: a crowd's exceptions would be dear.</summary>
    public abstract Task<Reply> AskAsync(Request request);
}
