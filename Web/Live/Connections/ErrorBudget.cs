namespace Web.Live;

/// <summary>
/// Counts one live connection's errors and messages in windows of five seconds, so that the hub can close a faulty or
/// flooding client. Once the budget is spent, it stays spent.
/// </summary>
public sealed class ErrorBudget(TimeProvider time)
{
    /// <summary>The number of errors in one window at which the connection is closed with <c>too-many-errors</c>.</summary>
    public const int MaxErrors = 20;

    /// <summary>The most messages of any kind in a window. More are treated like too many errors.</summary>
    public const int MaxMessages = 500;
    public const long WindowMilliseconds = 5_000;

    private readonly Lock _gate = new();
    private long _windowAt = long.MinValue / 2;
    private int _errors;
    private int _messages;

    public bool IsSpent { get; private set; }

    /// <summary>Counts an error. Like <see cref="CountMessage"/>, it returns true if the budget is now spent.</summary>
    public bool CountError() => Add(errors: 1, messages: 0);

    public bool CountMessage() => Add(errors: 0, messages: 1);

    /// <summary>Adds to the counts, and returns whether the budget is spent.</summary>
    private bool Add(int errors, int messages)
    {
        lock (_gate)
        {
            var now = time.Milliseconds();
            if (now - _windowAt >= WindowMilliseconds)
            {
                (_windowAt, _errors, _messages) = (now, 0, 0);
            }

            _errors += errors;
            _messages += messages;
            return IsSpent |= _errors >= MaxErrors || _messages > MaxMessages;
        }
    }
}
