using Dapper;
using Grains.Organisation;
using Storage;
using Storage.Journal;

namespace Grains.Gatherings;

/// <summary>发言规则: the posting rules of a node and everything below it, by version.</summary>
[GenerateSerializer, Immutable, Alias("posting-rules")]
[method: ExplicitConstructor]
public sealed record PostingRules(
    [property: Id(0)] string Node,
    [property: Id(1)] int Version,
    [property: Id(2)] string Text
)
{
    public static PostingRules Of(Entry entry) => new(entry.Subject ?? "", (int)(entry.Value ?? 0), entry.Text ?? "");
}

/// <summary>A new version was published.</summary>
public sealed record RulesFact(PostingRules Rules, string By, DateTimeOffset At) : IRoomFact
{
    RowWrite IRoomFact.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into posting_rules (node, version, text, published_by, at)
                values ({Rules.Node}, {Rules.Version}, {Rules.Text}, {By}, {At})
            """
        );
}

/// <summary>A member has accepted a version: one row, wherever it was accepted.</summary>
[method: ExplicitConstructor]
public sealed record ConsentFact(string Node, int Version, string Member, DateTimeOffset At) : IRoomFact
{
    RowWrite IRoomFact.Row(string gathering) =>
        Sql.May(
            $"""
            insert into posting_consent (node, version, member, at) values ({Node}, {Version}, {Member}, {At})
            on conflict do nothing
            """
        );
}

/// <summary>
/// What is stored: the rules that hold for a node now, the newest version of its own (0: none), and who has accepted
/// which.
/// </summary>
public sealed record RulesRows(PostingRules? Current, int OwnVersion, IReadOnlyList<ConsentFact> Consents);

/// <summary>
/// Publishes a new version for the gathering's node (≤<see cref="RoomLimits.RulesCodePoints"/>); it holds in this room
/// at once.
/// </summary>
[GenerateSerializer, Immutable, Alias("set-posting-rules")]
public sealed record SetPostingRules(Actor By, [property: Id(0)] string Text) : RoomCommand(By), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideRules(this, draft);
}

/// <summary>Accepts the version that holds here.</summary>
[GenerateSerializer, Immutable, Alias("accept-rules")]
public sealed record AcceptRules(Actor By, [property: Id(0)] int Version) : RoomCommand(By)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideAccept(this, draft);
}

/// <summary>Posting rules: who has not accepted the version that holds here cannot post yet.</summary>
internal sealed partial class Room
{
    private readonly HashSet<(string Node, int Version, string Member)> _consents = [];
    private PostingRules? _standing;
    private int _ownVersion;

    /// <summary>What is stored beside the log.</summary>
    public void Load(RulesRows rows)
    {
        (_standing, _ownVersion) = (rows.Current, rows.OwnVersion);
        foreach (var consent in rows.Consents)
        {
            _consents.Add((consent.Node, consent.Version, consent.Member));
        }
    }

    /// <summary>The rules that hold when the room opens are its second entry.</summary>
    private void TellRules(Draft draft)
    {
        if (_standing is { } rules)
        {
            Write(
                draft,
                new Entry(
                    draft.NextSeq,
                    EntryKind.PostingRules,
                    draft.At,
                    Subject: rules.Node,
                    Text: rules.Text,
                    Value: rules.Version
                )
            );
        }
    }

    private bool HasAccepted(string member) =>
        _fold.Rules is not { } rules || _consents.Contains((rules.Node, rules.Version, member)) || Bots.IsBot(member);

    internal RoomAnswer DecideRules(SetPostingRules set, Draft draft)
    {
        // They hold in later gatherings too, so who only summoned this one does not set them.
        if (Rights.AskOfficer(set.By, Charter.NodePath) is { } refusal)
        {
            return Refuse(OutsideTree.IsOutside(Charter.NodePath) ? VirtualRefusals.LeaderOnly : refusal);
        }

        var text = PlainText.Clean(set.Text, lines: true);
        if (PlainText.CodePoints(text) is 0 or > RoomLimits.RulesCodePoints)
        {
            return Refuse(PostRefusals.RulesText);
        }

        // A retry after a lost answer is no new version.
        if (_fold.Rules is { } standing && standing.Node == Charter.Node && standing.Text == text)
        {
            return Done with { At = draft.At };
        }

        var rules = new PostingRules(Charter.Node, ++_ownVersion, text);
        draft.Add(new RulesFact(rules, set.By.Member, draft.At));
        Consent(draft, rules, set.By.Member);
        return Order(
            draft,
            new Entry(
                draft.NextSeq,
                EntryKind.PostingRules,
                draft.At,
                set.By.Member,
                Subject: rules.Node,
                Text: text,
                Value: rules.Version
            ),
            RoomActions.PostingRules
        );
    }

    internal RoomAnswer DecideAccept(AcceptRules accept, Draft draft)
    {
        if (!Knows(accept.By))
        {
            return Refuse(Rulebook.NotFound);
        }

        if (_fold.Rules is not { } rules || rules.Version != accept.Version)
        {
            return Refuse(PostRefusals.RulesVersion);
        }

        if (!HasAccepted(accept.By.Member))
        {
            Consent(draft, rules, accept.By.Member);
        }

        return Done with
        {
            At = draft.At,
        };
    }

    private void Consent(Draft draft, PostingRules rules, string member)
    {
        draft.Add(new ConsentFact(rules.Node, rules.Version, member, draft.At));
        _consents.Add((rules.Node, rules.Version, member));
    }
}
