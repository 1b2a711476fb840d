using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The working copy of a meeting's record.</summary>
[Tags("Minutes")]
[OpenToUnconfirmed]
internal sealed class RecordRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/record", Read).Shows(Shown.Minutes);
        api.MapLazyPost("/gatherings/{id}/record", Edit).Shows(Shown.Speech);
        api.MapLazyGet("/gatherings/{id}/record/marks", Marks).Shows(Shown.Attendance, RosterActions.Look, "all");
        api.MapLazyPost(
            "/gatherings/{id}/record/discard",
            (DiscardCorrection request, Entrance? entrance, RecordEditing editing) =>
                entrance.Run(it => editing.Discard(it.Actor, it.Id, request))
        );
    }

    private static async Task<Answer<RecordView>> Read(
        Entrance? entrance,
        MinutesService minutes,
        RecordQueries records,
        RecordPhotos photos,
        FigureQueries figures,
        MinutesReader reader
    )
    {
        if (entrance is null)
        {
            return CommonRefusals.NotFound;
        }

        var meeting = entrance.Gathering;
        if (RecordEditing.Validate(entrance.Actor, meeting) is { } refusal)
        {
            return refusal;
        }

        var signed = await minutes.NewestSigned(entrance.Id);
        var working = await records.Working(meeting, signed);
        var asSigned = signed is null ? null : await records.Signed(meeting, signed);
        return new RecordView(
            working.Wording,
            await reader.Own(meeting),
            await photos.Get(working) ?? [],
            (await figures.Get(entrance.Id)).Counts(),
            RecordMarks.Validate(entrance.Actor, meeting) is null,
            asSigned is not null && working.Fields.Any(it => it.Text != asSigned[it.Key])
        );
    }

    private static async Task<Answer<RecordField>> Edit(
        EditRecord request,
        Entrance? entrance,
        RecordEditing editing
    ) =>
        entrance is null
            ? CommonRefusals.NotFound
            : Answers.Either(await editing.Edit(entrance.Actor, entrance.Id, request));

    private static async Task<Answer<RecordLinesView>> Marks(Entrance? entrance, RecordMarks marks, int after = 0)
    {
        if (entrance is null)
        {
            return CommonRefusals.NotFound;
        }

        if (
            (after < 0 ? CommonRefusals.Invalid : RecordMarks.Validate(entrance.Actor, entrance.Gathering)) is
            { } refusal
        )
        {
            return refusal;
        }

        var (lines, next) = await marks.Page(entrance.Gathering, after);
        return new RecordLinesView(lines, next);
    }
}

/// <summary>A record as its editors have it.</summary>
/// <param name="Own">What the meeting itself holds, such as votes and 小结, before any field is laid over it.</param>
/// <param name="CanMark">The caller can edit attendance now.</param>
/// <param name="Correcting">It is signed, and something was changed since.</param>
internal sealed record RecordView(
    [property: SaidInRoom] RecordField[] Fields,
    [property: SaidInRoom] MinutesContent Own,
    MinutesPhoto[] Photos,
    Counts Counts,
    bool CanMark,
    bool Correcting
);

/// <param name="Next">The <c>after</c> of the next page.</param>
internal sealed record RecordLinesView(RecordLine[] Lines, int? Next);
