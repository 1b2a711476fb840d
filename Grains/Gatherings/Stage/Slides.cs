using Storage;

namespace Grains.Gatherings;

/// <summary>What is on stage.</summary>
/// <param name="Page">From 1.</param>
/// <param name="Shown">The furthest page of this deck that the room has seen.</param>
/// <param name="By">Who put it there.</param>
[GenerateSerializer, Immutable, Alias("stage-page")]
public sealed record StagePage(
    [property: Id(0)] string Deck,
    [property: Id(1)] int Page,
    [property: Id(2)] int Pages,
    [property: Id(3)] int Shown,
    [property: Id(4)] string By
);

/// <summary>Puts a page on stage, or with null clears it. The sender has looked the deck up.</summary>
[GenerateSerializer, Immutable, Alias("show-page")]
public sealed record ShowPage(Actor By, [property: Id(0)] StagePage? Page) : RoomCommand(By)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideShow(this, draft);
}

/// <summary>A page turn is an entry of the log, so latecomers, the hall's screen and the replay agree.</summary>
internal sealed partial class Room
{
    internal RoomAnswer DecideShow(ShowPage show, Draft draft)
    {
        var (by, current) = (show.By.Member, Proceedings.Stage);
        if (!IsOnStage(show.By))
        {
            return Refuse(Knows(show.By) ? StageRefusals.PresenterOnly : Rulebook.NotFound);
        }

        if (_fold.IsMuted(by))
        {
            return Refuse(PostRefusals.Muted);
        }

        // Somebody who asks a question from the floor does not turn the lecturer's pages.
        var leads = IsChair(show.By) || by == Proceedings.Lecturer?.Member;
        var staying = current?.Deck == show.Page?.Deck ? current : null;
        if (!leads && (show.Page is null ? current : staying) is { } touched && touched.By != by)
        {
            return Refuse(StageRefusals.NotYours);
        }

        var next = show.Page is { } page
            ? page with
            {
                Shown = Math.Max(page.Page, Math.Max(page.Shown, staying?.Shown ?? 0)),
                By = staying?.By ?? by,
            }
            : null;
        if (next != current)
        {
            Proceed(draft, Proceedings with { Stage = next });
            NoteShown(next, isNew: staying is null, draft);
        }

        return Done with
        {
            At = draft.At,
        };
    }

    private void NoteShown(StagePage? page, bool isNew, Draft draft)
    {
        if (page is null)
        {
            return;
        }

        Sql shown = $"update deck set shown = {page.Shown} where id = {page.Deck} and shown < {page.Shown}";
        draft.Add(PlanFact.May(shown));
        if (isNew)
        {
            draft.Audit(page.By, StageActions.Show, Id, page.Deck);
        }
    }
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class StageActions
{
    public const string Show = "room.stage";
    public const string Conference = "room.conference";
}
