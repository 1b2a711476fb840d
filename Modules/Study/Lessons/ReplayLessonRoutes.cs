using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Study;

/// <param name="Id">The lesson's id, chosen by the caller.</param>
/// <param name="From">The position in the replay at which it begins, in milliseconds.</param>
internal sealed record ReplayLesson(string? Id, [Text(StudyRules.TitleCodePoints)] string? Title, int From = 0);

/// <summary>A lecturer publishes what they said in a gathering, with its slides, as a 微党课.</summary>
[Tags("Lessons")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class ReplayLessonRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) => api.MapLazyPost("/gatherings/{id}/replay/lesson", Publish);

    private static async Task<Answer> Publish(
        ReplayLesson request,
        Entrance? entrance,
        ReplayAccess access,
        ReplayFile replay,
        LessonService lessons,
        LessonSlides slides,
        UploadAllowance allowance,
        CancellationToken cancellation
    )
    {
        var (refusal, timeline) =
            entrance is not null && !ReplayAccess.IsLecturer(entrance)
                ? (RecordingRefusals.LecturerOnly, null)
                : await access.Open(entrance);
        if (timeline is null)
        {
            return refusal!;
        }

        var own = new ReplayTimeline(
            timeline
                .Between(request.From / SoundPackets.PacketMilliseconds, timeline.Length)
                .Select(static it => it.Take)
                .Where(take => take.Member == entrance!.Actor.Member && take.Source == TakeSource.Voice)
        );
        if (own.Length == 0 || allowance.IsReached)
        {
            return own.Length == 0 ? RecordingRefusals.NothingSaid : MediaRefusals.Disk;
        }

        using var file = new MemoryStream();
        await replay.WriteAsync(
            own,
            file,
            LessonRules.MaxSeconds * 1_000 / SoundPackets.PacketMilliseconds,
            cancellation
        );
        return Answers.Done(
            await lessons.Send(entrance!.Actor, request.Id, request.Title, file, () =>
                slides.Keep(request.Id!, entrance.Actor.Member, entrance.Id, own)
            )
        );
    }
}
