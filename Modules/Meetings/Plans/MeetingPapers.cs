using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>One version of a meeting's paper. All its versions have the same <paramref name="Paper"/>.</summary>
[method: ExplicitConstructor]
public sealed record MeetingPaper(string Paper, int Version, string Media, string Name, long Bytes, DateTimeOffset At);

/// <summary>The papers of a meeting. They can change until the minutes are signed.</summary>
public sealed class MeetingPapers(CommandRunner commands, HubDatabase database, MediaStore media) : IFeature
{
    /// <summary>All versions: papers in the order they were added, each with its newest version first.</summary>
    public async Task<MeetingPaper[]> GetAll(string gathering) => [.. (
                await database.Query<MeetingPaper>(
                    $"""
                    select p.paper, p.version, p.media, m.name, m.bytes, p.at from meeting_paper p
                        join media m on m.id = p.media
                    where p.gathering = {gathering} order by p.version, p.at, m.name
                    """
                )
            ).GroupBy(static it => it.Paper).SelectMany(static versions => versions.Reverse())];

    public async Task<MeetingPaper[]> Latest(string gathering) =>
        [.. (await GetAll(gathering)).DistinctBy(static it => it.Paper)];

    public static Refusal? AuthorizeChange(GatheringSummary meeting, Actor actor)
    {
        if (!PlanRules.MayArrange(meeting.Info, actor))
        {
            return RightRefusals.OfficerOnly;
        }

        return meeting.Terms.State is GatheringState.Planned or GatheringState.Open or GatheringState.Closed
            ? null
            : PlanRefusals.PaperFinal;
    }

    /// <summary>
    /// Adds a file whose content was checked. It is a new version of <paramref name="paper"/>, or else of the paper
    /// with the same name.
    /// </summary>
    public Task<Refusal?> Add(
        Actor actor,
        string gathering,
        string? request,
        string? paper,
        string name,
        Stream content
    ) => commands.Run(actor.Member, request, $"add paper {gathering}", async now =>
        {
            var papers = await Latest(gathering);
            var previous = Array.Find(papers, it => paper is null ? it.Name == name : it.Paper == paper);
            if (paper is not null && previous is null)
            {
                return CommonRefusals.NotFound;
            }

            if (
                previous is null ? papers.Length >= PlanRules.MaxPapers : previous.Version >= PlanRules.MaxPaperVersions
            )
            {
                return PlanRefusals.PaperTooMany;
            }

            // It belongs to no room, so the route for a room's pictures does not serve it, and erasing a log does not delete it.
            var file = await media.SaveAsync(
                new NewMedia(actor.Member, null, MediaPurpose.File, null, "application/octet-stream", 0, 0)
                {
                    Name = name,
                    Max = PlanRules.MaxPaperBytes,
                },
                content
            );
            var id = previous?.Paper ?? file.Id;
            return WhileUnsigned(gathering)
                .Audit(PlanActions.AddPaper, gathering)
                .Must(
                    $"""
                    insert into meeting_paper (gathering, paper, version, media, at)
                    select {gathering}, {id}, {(previous?.Version ?? 0) + 1}, {file.Id}, {now}
                    where (select count(distinct paper) from meeting_paper where gathering = {gathering}
                        and paper <> {id}) < {PlanRules.MaxPapers}
                    """
                );
        });

    /// <summary>For a file that was added by mistake: all its versions go.</summary>
    public async Task<Refusal?> Remove(Actor actor, GatheringSummary meeting, string paper)
    {
        var id = meeting.Info.Id;
        Sql versions = $"from meeting_paper where gathering = {id} and paper = {paper}";
        return AuthorizeChange(meeting, actor)
            ?? await commands.Run(
                WhileUnsigned(id)
                    .May(MediaStore.Remove(Files(versions)))
                    .May($"delete {versions}")
                    .Audit(PlanActions.RemovePaper, id),
                actor.Member
            );
    }

    private static Sql Files(Sql versions) => $"id in (select media {versions})";

    private static Changes WhileUnsigned(string gathering) =>
        new Changes().Must($"update gathering set revision = revision where id = {gathering} and state <> 'Signed'");
}
