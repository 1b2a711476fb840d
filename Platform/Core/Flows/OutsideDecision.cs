namespace Platform.Core;

/// <summary>
/// What the level above has decided on paper, as the current HTTP request states it. It flows with the request:
/// <see cref="Flows.Check"/> accepts it, and <see cref="CommandRunner"/> stores it with the command that needed it.
/// </summary>
public sealed class OutsideDecision : IDisposable
{
    public const int MaxReferenceLength = 100;

    /// <summary>Stands in for the level above where a rule compares people. No member has this id.</summary>
    public const string Decider = "outside";

    private static readonly AsyncLocal<OutsideDecision?> Current = new();

    private readonly DateOnly _day;
    private readonly string _reference;
    private Flow? _usedFor;
    private bool _hasEnded;

    private OutsideDecision(DateOnly day, string reference) => (_day, _reference) = (day, reference);

    public static OutsideDecision Begin(DateOnly day, string reference) => Current.Value = new(day, reference);

    /// <summary>Work that outlives the request cannot use it.</summary>
    public void Dispose() => _hasEnded = true;

    public static bool TryUse(Flow flow)
    {
        if (Current.Value is not { _hasEnded: false } decision)
        {
            return false;
        }

        decision._usedFor = flow;
        return true;
    }

    /// <summary>The record, if the command that is about to be committed was let through by it.</summary>
    internal static Changes? TakeRecord(string actor, DateTimeOffset now)
    {
        if (Current.Value is not { _hasEnded: false, _usedFor: { } flow } decision)
        {
            return null;
        }

        decision._usedFor = null;
        return Record(flow, decision._day, decision._reference, actor, now);
    }

    /// <param name="records">Selects the moment and the reference of each.</param>
    public static Sql Withdraw(Flow flow, Sql records) =>
        $"update outside_decision set is_withdrawn = 1 where flow = {flow} and (at, reference) in ({records})";

    public static Changes Record(Flow flow, DateOnly day, string reference, string actor, DateTimeOffset now) =>
        new Changes().Must(
            $"""
            insert into outside_decision (id, flow, day, reference, actor, at)
            values ({Ids.New("od-")}, {flow}, {day}, {reference}, {actor}, {now})
            """
        );
}
