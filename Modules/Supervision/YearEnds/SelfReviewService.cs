using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>Hands in the caller's self-review as text, or changes it. The text may be empty if there is a file.</summary>
internal sealed record SaveSelfReview(
    string? RequestId,
    int Year,
    [Text(8_000, Lines = true)] string? Text,
    FieldValues? Was = null
) : IEdit;

/// <summary>Erases the caller's self-review, or only its file.</summary>
internal sealed record WithdrawSelfReview(string? RequestId, int Year, bool FileOnly = false);

internal sealed record RemindOfSelfReviews(string? RequestId, int Year);

/// <summary>Members hand in 对照检查材料, and their branch reminds them.</summary>
internal sealed class SelfReviewService(
    CommandRunner commands,
    HubDatabase database,
    SelfReviewQueries reviews,
    UnconfirmedAccounts accounts,
    YearEndAccess access,
    MediaStore media,
    HubCalendar calendar
) : IFeature
{
    public async Task<Refusal?> AuthorizeHandIn(Actor actor, int year) =>
        !await reviews.MayHandIn(actor) ? YearEndRefusals.ReviewAuthor
        : access.Years.Contains(year)
            ? await accounts.CheckEarlier(actor.Member, (await reviews.Find(actor.Member, year))?.At)
        : YearEndRefusals.Year;

    public Task<Refusal?> Save(Actor actor, SaveSelfReview request) =>
        commands.Run(actor.Member, request.RequestId, $"self-review {request.Year}", async now =>
        {
            if (await AuthorizeHandIn(actor, request.Year) is { } refusal)
            {
                return refusal;
            }

            var stored = await reviews.Find(actor.Member, request.Year);
            if (Edits.Merge(request, request with { Text = stored?.Text }, out var edit) is { } clash)
            {
                return clash;
            }

            var text = Texts.Optional(() => edit.Text);
            return text is null || (text.Length == 0 && stored?.Media is null)
                ? YearEndRefusals.ReviewText
                : Replace(actor, request.Year, stored, text, stored?.Media, now);
        });

    /// <summary>Takes a file whose content was checked, in place of an earlier one.</summary>
    public Task<Refusal?> Attach(Actor actor, int year, string? request, string name, Stream content) =>
        commands.Run(actor.Member, request, $"self-review file {year}", async now =>
        {
            var upload = new NewMedia(
                actor.Member,
                null,
                MediaPurpose.SelfReview,
                null,
                "application/octet-stream",
                0,
                0
            )
            {
                Name = name,
                Max = PlanRules.MaxPaperBytes,
            };
            var file = await media.SaveAsync(upload, content);
            var stored = await reviews.Find(actor.Member, year);
            return Replace(actor, year, stored, stored?.Text ?? "", file.Id, now);
        });

    public Task<Refusal?> Withdraw(Actor actor, WithdrawSelfReview request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw self-review {request.Year}", async now =>
            await reviews.Find(actor.Member, request.Year) is { } stored
                ? await accounts.CheckEarlier(actor.Member, stored.At)
                    ?? Replace(actor, request.Year, stored, request.FileOnly ? stored.Text : "", null, now)
                : CommonRefusals.NotFound
        );

    /// <summary>Each person at most once a day. Answers how many were reminded.</summary>
    public Task<CommandOutcome> Remind(Actor actor, string node, RemindOfSelfReviews request) =>
        commands.RunFor(actor.Member, request.RequestId, $"remind self-reviews {node} {request.Year}", async now =>
        {
            if (await access.OpenFiles(actor, node, request.Year) is ({ } refusal, _))
            {
                return refusal;
            }

            string[] members = [.. (await access.PartyMembers(node, now)).Select(static it => it.Member)];
            var spared = await database.Query<string>(
                $"""
                select member from self_review where member in {members} and year = {request.Year}
                union select member from self_review_reminder where member in {members} and year = {request.Year}
                    and at >= {calendar.At(calendar.DateOf(now), TimeOnly.MinValue)}
                """
            );
            string[] due = [.. members.Except([.. spared, actor.Member])];
            return due is []
                ? YearEndRefusals.NobodyToRemind
                : YearEndNoticeSource
                    .Notify(due, now)
                    .Insert(
                        $"self_review_reminder (member, year, at)",
                        due,
                        member => $"{member}, {request.Year}, {now}",
                        $"on conflict (member, year) do update set at = excluded.at"
                    )
                    .Audit(YearEndActions.Remind, node, $"{request.Year}")
                    .Answer($"{due.Length}");
        });

    /// <summary>With neither text nor file, nothing is left of it.</summary>
    private static Changes Replace(
        Actor actor,
        int year,
        SelfReview? stored,
        string text,
        string? file,
        DateTimeOffset now
    )
    {
        var changes = new Changes().Push(actor.Member, NoticeKinds.Me, actor.Member);
        if (stored is not null)
        {
            changes.Must(
                $"delete from self_review where id = {stored.Id} and text = {stored.Text} and coalesce(media, '') = {stored.Media ?? ""}"
            );
        }

        if (stored?.Media is { } earlier && earlier != file)
        {
            changes.May(MediaStore.Remove($"id = {earlier}"));
        }

        return text.Length == 0 && file is null
            ? changes
            : changes.Must(
                $"""
                insert into self_review (id, member, year, node, text, media, at)
                values ({stored?.Id ?? Ids.New("sr-")}, {actor.Member}, {year}, {stored?.Node
                    ?? actor.Branch.Id}, {text}, {file}, {now})
                on conflict do nothing
                """
            );
    }
}
