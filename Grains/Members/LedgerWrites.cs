using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Members;

/// <summary>
/// What <see cref="MemberGrain"/> commits through the journal: new entries of one member's points ledger, numbered from
/// <see cref="Head"/> + 1 without gaps, and participation events. If a second activation wrote first, the batch
/// violates a unique key (the sequence number, or the rule and source) and gets <see cref="Commit.Fenced"/>.
/// </summary>
public sealed record LedgerWrites(string Member, long Head) : WriteBatch
{
    private static readonly RowStatement InsertEntry = RowStatement.Insert(
        "ledger",
        "member, seq, rule, rule_version, source, points, local_date, at, reversal"
    );

    // An award is due while it waits in the outbox table award_due. The flag "reverses" there is "reversal" in the
    // ledger. SQLite runs "each" for every row, and PostgreSQL runs "all" once.
    private static readonly RowStatement DeleteDueAward = new(
        each: "delete from award_due where member = $1 and rule = $2 and source = $3 and reverses = $4",
        all: """
        delete from award_due d
        using unnest($1, $2, $3, $4) as f (member, rule, source, reverses)
        where d.member = f.member and d.rule = f.rule and d.source = f.source and d.reverses = f.reverses
        """
    );

    private static readonly RowStatement InsertParticipation = RowStatement.Insert(
        "participation",
        "member, kind, key, at",
        "on conflict do nothing"
    );

    private static readonly RowStatement InsertDueAward = new(
        each: """
        insert into award_due (member, rule, source, reverses, gathering, at)
        select $1, $2, $3, $4, $5, $6
        where not exists (
            select 1 from ledger where member = $1 and rule = $2 and source = $3 and reversal = $4)
        on conflict do nothing
        """,
        all: """
        insert into award_due (member, rule, source, reverses, gathering, at)
        select f.* from unnest($1, $2, $3, $4, $5, $6) as f (member, rule, source, reverses, gathering, at)
        where not exists (
            select 1 from ledger l
            where l.member = f.member and l.rule = f.rule and l.source = f.source and l.reversal = f.reverses)
        on conflict do nothing
        """
    );

    public IReadOnlyList<LedgerEntry> Entries { get; init; } = [];
    public IReadOnlyList<ParticipationWrite> Participation { get; init; } = [];

    /// <summary>Entries are numbered per member, so two batches of one member never share a transaction.</summary>
    public override string Sequence => Member;

    /// <summary>The batch may wait a moment to share a transaction with others.</summary>
    public override bool CanWait => true;

    public override int Growth => Entries.Count;

    /// <summary>
    /// Adds a gathering's awards to the outbox table <c>award_due</c>. The commit that enters an award in the member's
    /// ledger deletes its row, so a crash between the two commits loses no points.
    /// </summary>
    public static void WriteDue(RowWriter writer, string gathering, IReadOnlyList<Award> awards)
    {
        var due = writer.Rows(InsertDueAward);
        foreach (var award in awards)
        {
            due.Bind(award.Member)
                .Bind(award.Rule)
                .Bind(award.Source)
                .Bind(award.Reverses)
                .Bind(gathering)
                .Bind(award.At)
                .Add();
        }
    }

    /// <summary>Like <see cref="WriteDue"/>, for a query that selects member, rule, source, reverses and at.</summary>
    public static Sql MakeDue(string gathering, Sql awards) =>
        $"""
            insert into award_due (member, rule, source, reverses, gathering, at)
            select a.member, a.rule, a.source, a.reverses, {gathering}, a.at from ({awards}) a
            where not exists (
                select 1 from ledger l
                where l.member = a.member and l.rule = a.rule and l.source = a.source and l.reversal = a.reverses)
            on conflict do nothing
            """;

    public override void Check()
    {
        CheckDense(Entries, Head, static entry => entry.Seq);
        Check(Entries.All(entry => entry.Member == Member), "A ledger batch is one member's.");
    }

    public override void Write(RowWriter writer)
    {
        var (entries, noLongerDue, events) = (
            writer.Rows(InsertEntry),
            writer.Rows(DeleteDueAward),
            writer.Rows(InsertParticipation)
        );
        foreach (var entry in Entries)
        {
            entries
                .Bind(entry.Member)
                .Bind(entry.Seq)
                .Bind(entry.Rule)
                .Bind(entry.RuleVersion)
                .Bind(entry.Source)
                .Bind(entry.Points)
                .Bind(entry.LocalDate.Text())
                .Bind(entry.At)
                .Bind(entry.Reversal)
                .Add();
            if (!PointRules.IsNeverDue(entry.Rule))
            {
                noLongerDue.Bind(entry.Member).Bind(entry.Rule).Bind(entry.Source).Bind(entry.Reversal).Add();
            }
        }

        foreach (var write in Participation)
        {
            events.Bind(write.Member).Bind(write.Kind).Bind(write.Key).Bind(write.At).Add();
        }
    }
}

/// <summary>
/// One event of participation, such as a sign-in, stored as it happened. <paramref name="Key"/> makes the write
/// idempotent.
/// </summary>
public sealed record ParticipationWrite(string Member, string Kind, string Key, DateTimeOffset At);
