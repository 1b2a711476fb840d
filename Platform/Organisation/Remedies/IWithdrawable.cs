namespace Platform.Organisation;

/// <summary>Something that was decided about a member, and the way to take it back.</summary>
/// <param name="Id">Names it to the feature that made it.</param>
/// <param name="What">A name, or a word of the feature. Never a reason, which may be private.</param>
/// <param name="Undo">Decides what taking it back at that moment comes to.</param>
public sealed record Withdrawal(
    RemedyKind Kind,
    string Id,
    DateTimeOffset At,
    string What,
    Func<DateTimeOffset, Task<Changes>> Undo
)
{
    /// <summary>The same thing decided again has another key.</summary>
    public string Key => $"{Kind}.{Id}.{At.Ms()}";

    /// <summary>What stays on record once it is gone, in words of the program.</summary>
    public string Was { get; init; } = "";

    /// <summary>Whoever made it knows of it, even where the member withholds their name from them.</summary>
    public string? MadeBy { get; init; }
}

/// <summary>A feature whose decisions about a member officers can withdraw from the member's file.</summary>
public interface IWithdrawable
{
    /// <summary>Only those that this officer could have made. The officer is never the member.</summary>
    Task<IEnumerable<Withdrawal>> Withdrawals(Actor officer, Actor member);
}
