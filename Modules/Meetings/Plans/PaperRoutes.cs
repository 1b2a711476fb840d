namespace Modules.Meetings;

/// <summary>A meeting's papers: checked by their content, and served as downloads to the people invited.</summary>
[Tags("Plans")]
[OpenToUnconfirmed]
internal sealed class PaperRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/gatherings/{id}/papers",
            async Task<Answer<MeetingPapersView>> (Entrance? entrance, MeetingPapers papers) =>
                entrance is null
                    ? CommonRefusals.NotFound
                    : new MeetingPapersView(
                        await papers.GetAll(entrance.Id),
                        MeetingPapers.AuthorizeChange(entrance.Gathering, entrance.Actor) is null
                    )
        );
        api.MapLazyPost("/gatherings/{id}/papers", Upload).Takes<Stream>("application/octet-stream");
        api.MapLazyGet("/gatherings/{id}/papers/{file}", Download)
            .Produces<Stream>(contentType: "application/octet-stream");
        api.MapLazyDelete(
            "/gatherings/{id}/papers/{file}",
            async (string file, Entrance? entrance, MeetingPapers papers) =>
                Answers.Done(
                    entrance is null
                        ? CommonRefusals.NotFound
                        : await papers.Remove(entrance.Actor, entrance.Gathering, file)
                )
        );
    }

    private static async Task<Answer> Upload(
        string? requestId,
        string? name,
        string? paper,
        Entrance? entrance,
        HttpContext context,
        MeetingPapers papers,
        PaperReceiver receiver
    )
    {
        PaperReceiver.AllowSize(context);
        return Answers.Done(
            entrance is null
                ? CommonRefusals.NotFound
                : MeetingPapers.AuthorizeChange(entrance.Gathering, entrance.Actor)
                    ?? await receiver.Receive(context, entrance.Actor, name, (title, file) =>
                        papers.Add(entrance.Actor, entrance.Id, requestId, paper, title, file)
                    )
        );
    }

    private static async Task<IResult> Download(
        string file,
        Entrance? entrance,
        HttpContext context,
        MeetingPapers papers,
        MediaStore media,
        CatchUps catchUps
    )
    {
        if (
            entrance is null
            || !(await papers.GetAll(entrance.Id)).Any(it => it.Media == file)
            || await media.FindAsync(file) is not { } row
        )
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        await catchUps.Opened(entrance.Id, entrance.Actor.Member, file);
        return await MediaRoutes.Serve(row, context, media, context.RequestAborted);
    }
}

/// <summary>Every version of every paper, and whether the caller can add or remove one.</summary>
internal sealed record MeetingPapersView(MeetingPaper[] Papers, bool CanChange);
