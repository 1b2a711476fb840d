namespace Platform.Organisation;

/// <summary>
/// A feature whose rows follow when somebody leaves the roster, is merged, or gets another standing or branch. What it
/// answers is committed with the change, and a refusal refuses the change.
/// </summary>
public interface IRosterFollower
{
    /// <summary>A condition on a member's id: they have taken part in something of this feature.</summary>
    Sql? TookPart(Sql member) => null;

    /// <summary>Whether the category may be corrected by hand.</summary>
    Task<Refusal?> ValidateCategory(string member, Category from, Category to) => Task.FromResult<Refusal?>(null);

    /// <summary>Runs after the <c>roster_change</c> rows are written, and before the standing is updated.</summary>
    Task<Changes> Apply(RosterStep step);

    /// <summary>The member's 入党日期 is corrected, or such a correction is undone.</summary>
    Task<Changes> Redate(string member, DateOnly? joined) => Task.FromResult(new Changes());

    /// <summary>Puts back what <see cref="Apply"/> has changed.</summary>
    Task<Changes> Undo(RosterChange change, DateTimeOffset now) => Task.FromResult(new Changes());
}

/// <summary>Changes that come to hold together, all of one kind and for one reason. A merge comes alone.</summary>
/// <param name="Since">From when on the people were no members: the beginning of time for a mistake.</param>
public sealed record RosterStep(
    string Command,
    RosterChange[] Changes,
    Actor Actor,
    DateTimeOffset Since,
    DateTimeOffset Now
)
{
    public RosterChange First => Changes[0];

    public string[] Members { get; } = Array.ConvertAll(Changes, static it => it.Member);

    /// <summary>A condition on <c>roster_change c</c>. The journal takes no lists, so its statements find the people by this.</summary>
    public Sql Holds => $"c.command = {Command} and c.kind = {First.Kind} and c.state = 'Done'";

    /// <summary>Selects their ids, in brackets.</summary>
    public Sql People => $"(select c.member from roster_change c where {Holds})";
}

/// <summary>Notes the rows that a change has touched, by a key of the feature's own choice.</summary>
public static class TouchedRows
{
    /// <param name="rows">Selects the columns <c>change</c> and <c>key</c>.</param>
    public static Sql Note(string kind, Sql rows) =>
        $"insert into roster_change_row (change, kind, key) select touched.change, {kind}, touched.key from ({rows}) touched";

    public static Sql Keys(string change, string kind) =>
        $"select key from roster_change_row where change = {change} and kind = {kind}";

    public static Sql Forget(string change) => $"delete from roster_change_row where change = {change}";
}
