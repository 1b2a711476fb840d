namespace Modules.Cases;

/// <summary>
/// Who handles a case. It is asked of the posts as they are now, so nothing has to be moved when somebody leaves one.
/// </summary>
public sealed partial class CaseFile
{
    /// <summary>Everybody who reads the case by virtue of a post: at its desk, and above it once it was late.</summary>
    public IReadOnlyList<CaseOfficer> Officers => [.. DeskAt(Row.Node).Union(OfficersAbove)];

    /// <summary>
    /// Who has the case; null: it lies at the desk. A post that began after they took it is not the one by which they
    /// did.
    /// </summary>
    public CaseOfficer? Handler => Officers.FirstOrDefault(it => it.Member == Row.Officer && it.Since <= Row.TakenAt);

    public bool AtDesk => Officers.Any(it => it.Member == By.Actor?.Member);

    /// <summary>The root has nothing above it but its secretary.</summary>
    internal IEnumerable<CaseOfficer> OfficersAbove =>
        Row.Above is not { } above
            ? []
            : _lines
                .At(above)
                .Where(it =>
                    (it.Role == Role.Secretary || (above != Row.Node && Terms.Roles.Contains(it.Role))) && MayRead(it)
                );

    /// <summary>
    /// Null: the caller may act for the desk. Nobody else has the case, or it came up to the caller from the one who
    /// does.
    /// </summary>
    public Refusal? AuthorizeHandle() =>
        !AtDesk ? CaseRefusals.DeskOnly
        : Handler is not { } other
        || other.Member == By.Actor!.Member
        || (IsAbove(By.Actor.Member) && !IsAbove(other.Member))
            ? null
        : CaseRefusals.Taken;

    /// <summary>
    /// What a kind's own step of the desk begins with: the caller takes the running case, and accepts it if nobody has.
    /// </summary>
    public Refusal? Handle()
    {
        if ((AuthorizeHandle() ?? When(Row.IsRunning)) is { } refusal)
        {
            return refusal;
        }

        Give(By.Actor!.Member);
        if (Row.State == CaseState.Filed)
        {
            Accept();
        }

        return null;
    }

    /// <summary>
    /// Whether what was filed has the officer's name or an <see cref="Appellation"/> in it, however it was spaced or
    /// written.
    /// </summary>
    public bool Names(CaseOfficer officer) => Appellation.AnyIn(Row.Naming, _lines.Called(officer));

    /// <summary>Lays a new case on the nearest desk at which somebody is uninvolved. False: there is none.</summary>
    /// <param name="officer">Who is to have it, if they are at that desk.</param>
    internal bool Seat(string? officer) => Terms.Roles is [] || SeatAt(_lines.From(Row.Node), officer);

    /// <summary>Where that leaves the desk empty, the case goes up with its clock running.</summary>
    private Refusal? BarNamedIn(string text)
    {
        Row = Row with { Naming = $"{Row.Naming} {Appellation.Naming(text)}" };
        return DeskAt(Row.Node).Any() || SeatAt(LineAbove(), null) ? null : CaseRefusals.NoDesk;
    }

    private bool SeatAt(IEnumerable<string> line, string? officer)
    {
        if (line.FirstOrDefault(node => DeskAt(node).Any()) is not { } desk)
        {
            return false;
        }

        Row = Row with { Node = desk, Above = null };
        Give(
            (
                DeskAt(desk).FirstOrDefault(it => it.Member == officer)
                ?? DeskAt(desk).FirstOrDefault(it => Terms.First?.Invoke(it.Role) == true)
            )?.Member
        );
        return true;
    }

    /// <summary>The nodes above the desk. The root stands in for its own level above.</summary>
    private string[] LineAbove() => _lines.From(Row.Node) is [_, _, ..] line ? line[1..] : [Row.Node];

    private IEnumerable<CaseOfficer> DeskAt(string node) =>
        _lines.At(node).Where(it => Terms.Roles.Contains(it.Role) && MayRead(it));

    private bool MayRead(CaseOfficer officer) =>
        !officer.IsPaused
        && !IsInvolved(officer)
        && (
            Row.Kind == CaseKind.Suggestion
            || _lines.Access.TrustsOfficer(Id, Row.FiledAt, Row.Filer, officer.Member, officer.Node, issuer =>
                SitsAt(officer.Node, issuer)
            )
        );

    /// <summary>Somebody can be made a party before they first sign in. A suggestion is made in the open.</summary>
    private bool IsTrustedParty =>
        By.Actor is not { Member: var member }
        || Row.Kind == CaseKind.Suggestion
        || (member != Row.Filer && !_lines.Access.IsReset(member))
        || _lines.Access.TrustsParty(Id, Row.FiledAt, member, issuer => !Terms.Confides && SitsAt(Row.Node, issuer));

    private bool SitsAt(string node, string member) =>
        _lines
            .At(node)
            .Any(it => it.Member == member && Terms.Roles.Contains(it.Role) && !it.IsPaused && !IsInvolved(it));

    /// <summary>As <see cref="CaseLists.Involves"/> says it in SQL.</summary>
    private bool IsInvolved(CaseOfficer officer) =>
        _parties.Exists(it => it.Member == officer.Member) || Names(officer);

    /// <summary>An officer who takes a case over can't read what was told to the previous one in confidence.</summary>
    private bool IsConfided(CaseEntry entry, string officer) =>
        Handler?.Member == officer
        && (LastOfAnother(officer) is not { } last || (entry.Seq > last && entry.At >= Row.TakenAt));

    private int? LastOfAnother(string officer) =>
        Entries.LastOrDefault(it => it.Side is null && !string.IsNullOrEmpty(it.Author) && it.Author != officer)?.Seq;

    private bool IsAbove(string member) => OfficersAbove.Any(it => it.Member == member);

    private void Give(string? officer) => Row = Row with { Officer = officer, TakenAt = officer is null ? null : Now };
}
