namespace Platform.Core;

/// <summary>A place that is listed among a member's notices while it waits for them.</summary>
public interface IWaitingPlace
{
    /// <summary>What its ids begin with.</summary>
    string Prefix { get; }

    NoticeKind Kind { get; }

    /// <summary>Selects the title for the member's line <c>i</c>, and nothing if the place no longer waits.</summary>
    Sql Title(string member, DateTimeOffset now);

    /// <summary>Selects <see cref="NoticeView.Variant"/> for the line <c>i</c>.</summary>
    Sql Variant(string member) => $"select cast(null as text)";
}
