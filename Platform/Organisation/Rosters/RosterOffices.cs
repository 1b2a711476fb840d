namespace Platform.Organisation;

/// <summary>Gives the posts that a roster lists, where the officer could appoint to them. It ends none.</summary>
internal sealed class RosterOffices(StoredRoster stored, RosterOptions options, TableReading reading)
{
    private readonly HashSet<string> _secretaries = [];

    public List<RosterOffice> Given { get; } = [];

    /// <param name="holder">The person as they will be after the import.</param>
    public void Give(ListedPerson line, Actor holder)
    {
        if (line.Posts is not { } posts)
        {
            return;
        }

        var (others, listed) = (
            new List<string>([.. posts.Others, .. line.IsPartyColumn ? [] : posts.Unknown]),
            new HashSet<(Role, string)>()
        );
        foreach (var post in posts.Posts)
        {
            var node = NodeOf(post, line) ?? NodeOfPortfolio(post, line);
            // 销售组长 and 安全委员会委员 are jobs. A 组长 has nothing to lead where the file names no group.
            if (
                (node is null && !line.IsPartyColumn && post.Kind is null)
                || (
                    post.Role == Role.GroupLeader
                    && (node?.Kind != NodeKind.Group || !RosterGroups.MayLead(post, line.Lineage))
                )
                || (post.Role == Role.DisciplineSecretary && node is null)
            )
            {
                others.Add(post.Written);
            }
            else if (post.Role == Role.GroupLeader && holder.Node != node!.Id)
            {
                // They stay in another group, and the check has said why.
                others.Add(post.Written);
            }
            else if (node is null)
            {
                reading.Problems.Add(RosterProblem.PostPlace(line.At.Line) with { Sheet = line.At.Sheet });
            }
            else if (
                listed.Add((post.Role, node.Id))
                && !holder.Offices.Any(it => (it.Role, it.Node) == (post.Role, node.Id))
            )
            {
                Give(line, holder, post.Role, node, line.Past?.StartOf(post));
            }
        }

        if (others.Count > 0)
        {
            reading.Note(
                "no-post",
                "{n} 人的职务不是可以导入的党内职务，不导入",
                "People whose title is no Party post that can be imported: {n}",
                $"{line.Name}：{TableText.Shorten(string.Join('、', others), RosterPath.MaxName)}"
            );
        }

        foreach (
            var held in holder.Offices.Where(it =>
                (it.Node == line.Node.Id || it.Node == line.Branch.Id) && !listed.Contains((it.Role, it.Node))
            )
        )
        {
            reading.Note(
                "post-kept",
                "{n} 个现任职务在表格里没有写，仍然保留：导入不会免去任何人的职务",
                "Posts that the table does not list stay, because an import ends none: {n}",
                $"{line.Name}：{RosterPost.Word(held.Role)}"
            );
        }
    }

    internal static RosterNode? NodeOf(RosterPostWord post, ListedPerson line) =>
        post switch
        {
            { Name: { } whose } => Array.FindLast(line.Lineage, at =>
                RosterPath.Likeness(at.Name) == RosterPath.Likeness(whose)
                || (
                    post.Role == Role.GroupLeader && RosterPath.Likeness(at.Name) == RosterPath.Likeness($"{whose}小组")
                )
            ),
            { Kind: { } kind } => Array.FindLast(line.Lineage, at =>
                at.Kind == kind || (kind == NodeKind.Branch && RosterPath.IsBranch(at.Kind))
            ),
            { Role: Role.GroupLeader } => line.Node,
            // Beside the path of a group, a post is the group's own: an export writes it so.
            _ => line.IsGroupApart ? line.Branch : line.Node,
        };

    // Among job titles, 学术委员 is a post only where it says whose.
    private static RosterNode? NodeOfPortfolio(RosterPostWord post, ListedPerson line) =>
        RosterPost.WithoutPortfolio(post) is { } plain && (line.IsPartyColumn || plain.Kind is not null)
            ? NodeOf(plain, line)
            : null;

    private void Give(ListedPerson line, Actor holder, Role role, RosterNode node, DateOnly? began)
    {
        var at = line.At.Line;
        var refusal =
            options.Actor is not { } actor ? null
            : Approval.Bars(actor, holder.Member) ? OfficeRefusals.Self
            : OfficeRules.AuthorizePost(actor, role, node.Kind, node.Path, holder.Category, holder.Relation);
        var problem =
            !options.MayTouch(node) ? RosterProblem.PathScope(at)
            : !holder.Path.StartsWith(node.Path, StringComparison.Ordinal) ? RosterProblem.PostPlace(at)
            : refusal is not null ? RosterProblem.PostRight(at, refusal)
            : holder.Category != Category.Full && RosterPost.NeedsFullMember(role) ? RosterProblem.PostStanding(at)
            : role == Role.Secretary && (stored.Secretaries.Contains(node.Id) || !_secretaries.Add(node.Id))
                ? RosterProblem.SecretaryTwice(at)
            : null;
        if (problem is not null)
        {
            reading.Problems.Add(problem with { Sheet = line.At.Sheet });
            return;
        }

        Given.Add(new RosterOffice(holder.Member, role, node.Id) { BeganOn = began });
        reading.Note(
            "posts",
            "任命 {n} 个党内职务",
            "Posts that are given: {n}",
            $"{line.Name}：{node.Name}{RosterPost.Word(role)}{(began is null ? "" : $"，{began:O} 起")}"
        );
    }
}
