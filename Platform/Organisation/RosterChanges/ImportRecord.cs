using System.Data.Common;

namespace Platform.Organisation;

/// <summary>Notes, in an import's own transaction, what it takes to undo it.</summary>
internal static class ImportRecord
{
    /// <summary>Undoing is one commit, which must not keep everybody else waiting for long.</summary>
    public const int MaxPeople = 20_000;

    public const string Member = "member";
    public const string ListedAgain = "listed";
    public const string Node = "node";
    public const string Post = "post";

    /// <summary>The ids of stays and posts from before Hub, and of the people who had left.</summary>
    public const string Past = "past";

    /// <summary>Running posts that got their start.</summary>
    public const string PostStart = "post-start";

    private const string Prefix = "i-";

    private static readonly BulkTable Rows = new("roster_change_row", "change, kind, key");
    private static readonly BulkTable Updates = new(
        "roster_change",
        "id, kind, state, needs, member, node, was, wanted, reason, parent, made_by, at, changed_at, decided_at"
    );

    public static bool IsImport(string? id) => id?.StartsWith(Prefix, StringComparison.Ordinal) == true;

    public static string KeyOf(RosterOffice post) => $"{post.Member}/{post.Node}/{post.Role}";

    public static async Task WriteAsync(
        HubDatabase database,
        DbTransaction transaction,
        RosterPlan plan,
        RosterAct act,
        string root,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var id = Ids.New(Prefix);
        await transaction.Execute(
            $"""
            insert into roster_import (id, node, made_by, at, added, updated, enterprises, file_name)
            values ({id}, {Lowest(plan) ?? root}, {act.Actor}, {now}, {plan.Members.Count}, {plan.Updates.Count},
                {plan.Enterprises.Count}, {act.FileName})
            """
        );
        if (plan.Members.Count + plan.Updates.Count > MaxPeople)
        {
            return;
        }

        IEnumerable<(string Kind, string Key)> added =
        [
            .. plan.Members.Select(static it => (Member, it.Id)),
            .. plan.ListedAgain.Take(MaxPeople).Select(static it => (ListedAgain, it)),
            .. plan.Nodes.Select(static it => (Node, it.Id)),
            .. plan.Offices.Select(static it => (Post, KeyOf(it))),
            .. plan.Past.Keys.Select(static it => (Past, it)),
            .. plan.Past.PostStarts.Select(static it => (PostStart, KeyOf(it))),
        ];
        await database.Bulk.WriteAsync(
            transaction.Connection!,
            transaction,
            Rows,
            added.Select(it => new object?[] { id, it.Kind, it.Key }),
            cancellation
        );
        var (at, state, needs) = (now.Ms(), $"{RosterChangeState.Done}", $"{Confirmation.Nobody}");
        var updates =
            from update in plan.Updates
            from field in Values(update.Was)
                .Zip(Values(update.Now), static (was, next) => (was.Kind, Was: was.Value, Next: next.Value))
            where field.Was != field.Next
            let person = update.Now.Actor
            select new object?[]
            {
                Ids.New("u-"),
                $"{field.Kind}",
                state,
                needs,
                person.Member,
                person.Node,
                field.Was ?? "",
                field.Next ?? "",
                "",
                id,
                act.Actor,
                at,
                at,
                at,
            };
        await database.Bulk.WriteAsync(transaction.Connection!, transaction, Updates, updates, cancellation);
    }

    private static (RosterChangeKind Kind, string? Value)[] Values(RosterPerson person) =>
        [
            (RosterChangeKind.Name, person.Actor.Name),
            (RosterChangeKind.Phone, person.Phone),
            (RosterChangeKind.Joined, person.Joined?.Text()),
            (RosterChangeKind.Arrived, person.Arrived?.Text()),
            (RosterChangeKind.Confirmed, person.Confirmed?.Text()),
            (RosterChangeKind.Department, person.Department),
            (RosterChangeKind.StaffNumber, person.StaffNumber),
            (RosterChangeKind.Category, $"{person.Actor.Category}"),
            (RosterChangeKind.Relation, $"{person.Actor.Relation}"),
            (RosterChangeKind.Place, person.Actor.Node),
        ];

    /// <summary>The lowest node above everything that the plan hangs on; null where it founds the tree.</summary>
    private static string? Lowest(RosterPlan plan) =>
        plan.Paths.Count == 0
            ? null
            : plan
                .Paths.Values.Select(static it => NodePaths.Upwards(it).AsEnumerable())
                .Aggregate(Enumerable.Intersect)
                .FirstOrDefault();
}
