namespace Modules.Cases;

/// <summary>
/// Who reads some consultations: the officers who were at the desk when the member asked, and those whom the member has let in
/// since. Nobody reads through an account that may be in a stranger's hands (<see cref="ThreadAccess"/>).
/// </summary>
internal sealed class ConsultationReaders
{
    private readonly ILookup<string, Post> _posts;
    private readonly ThreadAccess _access;

    private ConsultationReaders(ILookup<string, Post> posts, ThreadAccess access) =>
        (_posts, _access) = (posts, access);

    public static async Task<ConsultationReaders> Read(
        HubDatabase database,
        Consultation[] threads,
        CancellationToken cancellation
    )
    {
        string[] nodes = [.. threads.Select(static it => it.Node).Distinct()];
        var posts = await database.Query<Post>(
            $"""
            select member, node, since, until, ended_at,
                case when {LeaverRows.IsPaused($"office.member")} then 1 else 0 end as is_paused
            from office
            where node in {nodes} and role in {Array.ConvertAll(Rights.DeskRoles, static role => role.ToString())}
            """,
            cancellation
        );
        var people = posts.Select(static it => it.Member).Concat(threads.Select(static it => it.Member));
        var access = await ThreadAccess.Read(
            database,
            Array.ConvertAll(threads, static it => it.Id),
            people,
            cancellation
        );
        return new ConsultationReaders(posts.ToLookup(static it => it.Node), access);
    }

    /// <param name="reader">The member who asked, or somebody who is at the desk now.</param>
    public bool Reads(Consultation it, string reader)
    {
        if (reader == it.Member)
        {
            return _access.TrustsParty(it.Id, it.OpenedAt, reader, ReadsAnyway);
        }

        return WasAsked(it, reader)
            && _access.TrustsOfficer(it.Id, it.OpenedAt, it.Member, reader, it.Node, ReadsAnyway);

        bool ReadsAnyway(string officer) =>
            WasAsked(it, officer)
            && _posts[it.Node].Any(post => post.Member == officer && post is { EndedAt: null, IsPaused: false });
    }

    /// <summary>What a paused officer has in hand waits for the others at the desk.</summary>
    public Consultation Released(Consultation it) =>
        it.State == ConsultationState.Taken && _posts[it.Node].Any(post => post.Member == it.Officer && post.IsPaused)
            ? it with
            {
                State = ConsultationState.Waiting,
                Officer = null,
                OfficerName = null,
            }
            : it;

    private bool WasAsked(Consultation it, string officer) =>
        _access.Admits(it.Id, officer)
        || _posts[it.Node]
            .Any(post => post.Member == officer && post.Since <= it.OpenedAt && !(post.Until <= it.OpenedAt));

    [method: ExplicitConstructor]
    private sealed record Post(
        string Member,
        string Node,
        DateTimeOffset Since,
        DateTimeOffset? Until,
        DateTimeOffset? EndedAt,
        bool IsPaused
    );
}
