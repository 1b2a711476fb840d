namespace Modules.Study;

/// <summary>The organiser takes someone off the list.</summary>
internal sealed record RemoveParticipant(string? RequestId, string? Member);

/// <summary>Changes the number of places, also after the class has started.</summary>
internal sealed record SetClassPlaces(string? RequestId, int Places, FieldValues? Was = null) : IEdit;

/// <summary>
/// Places and the waiting list. Who gets a place is decided in SQL, inside the transaction, so a class is never
/// overbooked.
/// </summary>
internal sealed class Enrolments(
    CommandRunner commands,
    HubDatabase database,
    ClassStore store,
    TrainingNotices notices
) : IFeature
{
    public Task<Refusal?> Enrol(Actor actor, string id, TrainingRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"enrol {id}", async now => await store.Visible(actor, id)
                is not { Online: false } row
                ? CommonRefusals.NotFound
            : !row.IsOpen(now) ? TrainingRefusals.Closed
            : row.Lock()
                .Push(actor.Member, TrainingNotices.Changed, id)
                .Then(await notices.RefreshDesk(id))
                .May(
                    $"""
                    insert into training_enrolment (class, member, nth, placed, at)
                    values ({id}, {actor.Member}, (select coalesce(max(nth), 0) + 1 from training_enrolment
                        where class = {id}), case when {FreePlaces(id)} > 0 then 1 else 0 end, {now})
                    on conflict do nothing
                    """
                ));

    public Task<Refusal?> Leave(Actor actor, string id, TrainingRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"leave {id}", async now =>
            await store.Visible(actor, id) is { } row ? await Drop(row, actor.Member, now) : CommonRefusals.NotFound
        );

    public Task<Refusal?> Remove(Actor actor, string id, RemoveParticipant request) =>
        commands.Run(actor.Member, request.RequestId, $"remove {id} {request.Member}", async now =>
            await store.Organised(actor, id) is { } row && request.Member is { } member
                ? TrainingNotices
                    .Send(TrainingNoticeKind.Removed, id, member, now)
                    .Audit(TrainingActions.Remove, member, id)
                    .Then(await Drop(row, member, now))
                : CommonRefusals.NotFound
        );

    public Task<Refusal?> SetPlaces(Actor actor, string id, SetClassPlaces request) =>
        commands.Run(actor.Member, request.RequestId, $"places {id} {request.Places}", async now =>
            await store.Organised(actor, id) is not { Online: false } row ? CommonRefusals.NotFound
            : !row.IsOpen(now) ? TrainingRefusals.Closed
            : Edits.Merge(request, request with { Places = row.Places }, out var edit) is { } clash ? clash
            : edit.Places is < 1 or > ClassRules.MaxPlaces ? TrainingRefusals.Places
            : row.Lock()
                .Must($"update training_class set places = places where id = {id} and places = {row.Places}")
                .Audit(TrainingActions.Save, row.Node, id)
                .Then(await Resize(id, edit.Places, now))
        );

    /// <summary>Nobody loses a place when a class shrinks.</summary>
    internal async Task<Changes> Resize(string id, int places, DateTimeOffset now) =>
        await database.First<long>(TakenPlaces(id)) > places
            ? TrainingRefusals.Places
            : new Changes()
                .Must(
                    $"update training_class set places = {places} where id = {id} and ({TakenPlaces(id)}) <= {places}"
                )
                .Then(await MoveUp(id, now));

    /// <summary>Guards a change that only someone with a place may make.</summary>
    internal static Sql KeepsPlace(string id, string member) =>
        $"update training_enrolment set placed = 1 where class = {id} and member = {member} and placed = 1";

    private async Task<Changes> Drop(ClassRow row, string member, DateTimeOffset now)
    {
        Sql checkIns = $"select count(*) from training_check_in where class = {row.Id} and member = {member}";
        return await store.IsPlaced(row.Id, member) is null ? TrainingRefusals.NoPlace
            : !row.IsOpen(now) ? TrainingRefusals.Closed
            : await database.First<long>(checkIns) > 0 ? TrainingRefusals.Attended
            : row.Lock()
                .Must(
                    $"delete from training_enrolment where class = {row.Id} and member = {member} and ({checkIns}) = 0"
                )
                .May(
                    $"delete from training_notice where member = {member} and subject = {row.Id} and kind = {TrainingNoticeKind.Placed}"
                )
                .Push(member, TrainingNotices.Changed, row.Id)
                .Then(await MoveUp(row.Id, now));
    }

    // Everyone on the list has either a place or a new position.
    private async Task<Changes> MoveUp(string id, DateTimeOffset now) =>
        Fill(id, now).Then(await notices.Refresh(id, Waiting(id))).Then(await notices.RefreshDesk(id));

    /// <summary>Gives the free places to the first on the waiting list.</summary>
    internal static Changes Fill(string id, DateTimeOffset now)
    {
        Sql next = $"{Waiting(id)} order by nth limit {FreePlaces(id)}";
        return TrainingNotices
            .Store(TrainingNoticeKind.Placed, id, next, now)
            .May($"update training_enrolment set placed = 1 where class = {id} and member in ({next})");
    }

    private static Sql Waiting(string id) => $"select member from training_enrolment where class = {id} and placed = 0";

    private static Sql TakenPlaces(string id) =>
        $"select count(*) from training_enrolment where class = {id} and placed = 1";

    internal static Sql FreePlaces(string id) =>
        $"(select places - ({TakenPlaces(id)}) from training_class where id = {id})";
}
