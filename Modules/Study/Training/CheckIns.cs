using System.Text.Json.Serialization;

namespace Modules.Study;

/// <summary>A participant enters the code on the hall's screen.</summary>
internal sealed record CheckInByCode(string? RequestId, string? Code);

/// <summary>The organiser ticks or unticks a name. <paramref name="HalfDay"/> counts from 0.</summary>
internal sealed record CheckInByName(
    string? RequestId,
    string? Member,
    [property: JsonRequired] int HalfDay,
    [property: JsonRequired] bool Present
);

/// <summary>The hall's screen. It names nobody.</summary>
/// <param name="Code">Absent outside check-in times.</param>
/// <param name="ChangesIn">Milliseconds until the next code.</param>
internal sealed record HallCode(
    string Title,
    string NodeName,
    HalfDay? HalfDay,
    string? Code,
    long ChangesIn,
    long CheckedIn
);

/// <summary>Checking in to each half-day of a class.</summary>
internal sealed class CheckIns(
    CommandRunner commands,
    HubDatabase database,
    ClassStore store,
    Certificates certificates,
    TrainingNotices notices,
    TimeProvider clock
) : IFeature
{
    private const int MaxTries = 10;
    private const long CodeMs = RollingCode.CodeSeconds * 1_000;

    public async Task<HallCode?> Hall(Actor actor, string id)
    {
        if (await store.Organised(actor, id) is not { Online: false } row)
        {
            return null;
        }

        var now = clock.Now();
        var idle = new HallCode(row.Title, row.NodeName, null, null, CodeMs - (now.Ms() % CodeMs), 0);
        return !row.IsOpen(now) || ClassRules.CurrentHalfDay(row.HalfDays, now) is not { } nth
            ? idle
            : idle with
            {
                HalfDay = row.HalfDays[nth],
                Code = RollingCode.Code(row.Secret, now),
                CheckedIn = await database.First<long>(
                    $"select count(*) from training_check_in where class = {id} and nth = {nth}"
                ),
            };
    }

    public Task<Refusal?> ByCode(Actor actor, string id, CheckInByCode request) =>
        commands.Run(actor.Member, request.RequestId, $"check in {id}", async now => await store.Visible(actor, id)
                is not { } row
                ? CommonRefusals.NotFound
            : await store.IsPlaced(id, actor.Member) != true ? TrainingRefusals.NoPlace
            : !row.IsOpen(now) || ClassRules.CurrentHalfDay(row.HalfDays, now) is not { } nth
                ? TrainingRefusals.CheckInTime
            : await CountTry(id, actor.Member, nth) is { } refusal ? refusal
            : !RollingCode.IsCode(row.Secret, request.Code, now) ? TrainingRefusals.Code
            : await Add(row, actor.Member, nth, null, now));

    /// <summary>Also works afterwards, for a list that was kept on paper.</summary>
    public Task<Refusal?> ByName(Actor actor, string id, CheckInByName request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"check in {id} {request.Member} {request.HalfDay} {request.Present}",
            async now =>
                await store.Organised(actor, id) is not { } row ? CommonRefusals.NotFound
                : request.Member is not { } member || await store.IsPlaced(id, member) != true
                    ? TrainingRefusals.NoPlace
                : Approval.Bars(actor, member) ? TrainingRefusals.Own
                : row.State != ClassState.Open
                || row.HalfDays.ElementAtOrDefault(request.HalfDay) is not { } halfDay
                || !ClassRules.CheckInHasOpened(halfDay, now)
                    ? TrainingRefusals.CheckInTime
                : request.Present
                    ? (await Add(row, member, request.HalfDay, actor.Member, now)).Audit(
                        TrainingActions.CheckIn,
                        member,
                        id
                    )
                : await Undo(id, member, request.HalfDay)
        );

    // Committed before the code is compared, so guesses sent in parallel cannot exceed the limit.
    private async Task<Refusal?> CountTry(string id, string member, int nth)
    {
        if (
            await database.First<long>(
                $"select tries from training_code_try where member = {member} and class = {id} and nth = {nth}"
            ) >= MaxTries
        )
        {
            return TrainingRefusals.CodeTries;
        }

        return await commands.Run(
            new Changes().Must(
                $"""
                insert into training_code_try (member, class, nth, tries) values ({member}, {id}, {nth}, 1)
                on conflict (member, class, nth) do update set tries = training_code_try.tries + 1
                    where training_code_try.tries < {MaxTries}
                """
            ),
            member
        );
    }

    private async Task<Changes> Add(ClassRow row, string member, int nth, string? officer, DateTimeOffset now) =>
        row.Lock()
            .Must(Enrolments.KeepsPlace(row.Id, member))
            .May(
                $"insert into training_check_in (class, member, nth, at, entered_by) values ({row.Id}, {member}, {nth}, {now}, {officer}) on conflict do nothing"
            )
            .May(await certificates.IssueIfEarned(row.Id, member, now))
            .Push(member, TrainingNotices.Changed, row.Id)
            .Then(await notices.RefreshDesk(row.Id));

    private async Task<Changes> Undo(string id, string member, int nth)
    {
        Sql certificate =
            $"select id from training_certificate where class = {id} and member = {member} and revoked_at is null";
        return await database.First<string>(certificate) is not null
            ? TrainingRefusals.Certified
            : new Changes()
                .Must($"{Enrolments.KeepsPlace(id, member)} and not exists ({certificate})")
                .May($"delete from training_check_in where class = {id} and member = {member} and nth = {nth}")
                .Audit(TrainingActions.UndoCheckIn, member, id)
                .Push(member, TrainingNotices.Changed, id)
                .Then(await notices.RefreshDesk(id));
    }
}
