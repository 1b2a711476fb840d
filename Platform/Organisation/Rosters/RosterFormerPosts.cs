namespace Platform.Organisation;

/// <summary>Collects the posts that a roster says are over, and the starts of those that Hub has already.</summary>
internal sealed class RosterFormerPosts(StoredRoster stored, RosterOptions options, TableReading reading)
{
    private readonly List<FormerPost> _former = [];
    private readonly Dictionary<(string Node, Role Role), DateOnly> _successors = [];

    public List<RosterOffice> Starts { get; } = [];

    /// <param name="left">For somebody who has left the branch: their last day, with which every post ended.</param>
    public void Take(ListedPerson line, string member, DateOnly? left)
    {
        var began = line.Past?.PostsBegan;
        var held = line.Posts?.Posts ?? [];
        ListedFormerPost[] former =
        [
            .. line.Past?.FormerPosts ?? [],
            .. left is null ? [] : held.Select(it => new ListedFormerPost(it, began, null)),
        ];
        foreach (var post in former)
        {
            if (NodeOf(post.Post, line) is { } node)
            {
                _former.Add(
                    new FormerPost(
                        new RosterOffice(member, post.Post.Role, node.Id),
                        $"{line.Name}：{node.Name}",
                        post,
                        left
                    )
                );
            }
        }

        if (left is not null || began is not { } day)
        {
            return;
        }

        foreach (var post in held)
        {
            if (NodeOf(post, line) is { } node)
            {
                Start(new RosterOffice(member, post.Role, node.Id), day, $"{line.Name}：{node.Name}");
            }
        }
    }

    public List<PastPost> Finish()
    {
        var posts = new List<PastPost>();
        var undated = _former
            .Where(static it => it.Days.Ended is null)
            .CountBy(static it => (it.Post.Node, it.Post.Role))
            .ToDictionary();
        foreach (
            var it in _former
                .Where(it => !stored.PastPosts.Contains(it.Post))
                .DistinctBy(static it => (it.Post, it.Days.Ended))
        )
        {
            var (member, role, node) = it.Post;
            if (
                LastDay(it, isOnlyUndated: undated.GetValueOrDefault((node, role)) == 1) is not { } last
                || last < RosterWords.Earliest
            )
            {
                reading.Note(
                    "former-post-undated",
                    "{n} 个曾任职务没有写何时离任，不导入；加上“离任时间”一列再导入即可",
                    "Former posts without their end, which are left out until a column 离任时间 gives it: {n}",
                    it.Holder + RosterPost.Word(role)
                );
                continue;
            }

            var first = it.Days.Began <= last && it.Days.Began >= RosterWords.Earliest ? it.Days.Began : null;
            posts.Add(new PastPost(member, node, role, first, last));
            reading.Note(
                "former-posts",
                "登记 {n} 个曾任职务，不带来任何权限",
                "Former posts that are entered, and give no rights: {n}",
                $"{it.Holder}{RosterPost.Word(role)}，{first:O}至 {last:O}"
            );
        }

        return posts;
    }

    private RosterNode? NodeOf(RosterPostWord post, ListedPerson line) =>
        RosterOffices.NodeOf(post, line) is { } node && options.MayTouch(node) && OfficeRules.Has(node.Kind, post.Role)
            ? node
            : null;

    private void Start(RosterOffice post, DateOnly day, string holder)
    {
        _successors[(post.Node, post.Role)] = day;
        if (stored.UndatedPosts.Contains(post) && !Starts.Exists(it => it with { BeganOn = null } == post))
        {
            Starts.Add(post with { BeganOn = day });
            reading.Note(
                "post-starts",
                "补上 {n} 个现任职务的任职日期",
                "Running posts that get their start: {n}",
                $"{holder}{RosterPost.Word(post.Role)}，{day:O} 起"
            );
        }
    }

    /// <summary>The day of a handover belongs to the successor, whose start also stands in for an end that is not written.</summary>
    private DateOnly? LastDay(FormerPost it, bool isOnlyUndated)
    {
        var key = (it.Post.Node, it.Post.Role);
        var isFollowed =
            RosterAsItWas.HasOneHolder(it.Post.Role)
            && _successors.TryGetValue(key, out var start)
            && (it.Days.Ended is { } ended ? start >= ended.First : isOnlyUndated && !(it.Days.Began >= start));
        DateOnly?[] ends = [it.Days.Ended?.Last, it.Left, isFollowed ? _successors[key].AddDays(-1) : null];
        return ends.Min() is { } last && last >= options.Today ? options.Today.AddDays(-1) : ends.Min();
    }

    /// <param name="Holder">For the preview: the person and the organisation.</param>
    private sealed record FormerPost(RosterOffice Post, string Holder, ListedFormerPost Days, DateOnly? Left);
}
