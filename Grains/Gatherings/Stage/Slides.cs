using System.Text.Json.Serialization;

namespace Grains.Gatherings;

/// <summary>The slide that a gathering currently shows to everybody (on its "stage").</summary>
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
)
{
    public const int MaxScroll = 100;

    /// <summary>Present while the page is shown at full width: how far it is scrolled, from 0 at its top to 100 at its end.</summary>
    [Id(5)]
    public int? Scroll { get; init; }

    /// <summary>Where the presenter points.</summary>
    [Id(6)]
    public StagePointer? Pointer { get; init; }
}

/// <summary>A place on a page, in thousandths of its width and height from the top left corner.</summary>
[GenerateSerializer, Immutable, Alias("stage-pointer")]
public sealed record StagePointer([property: Id(0), JsonRequired] int X, [property: Id(1), JsonRequired] int Y)
{
    public const int Max = 1_000;
}

/// <summary>
/// The command to show a slide, or with null to show none. The caller has already loaded the deck's details.
/// </summary>
[GenerateSerializer, Immutable, Alias("show-page")]
public sealed record ShowPage(Actor Actor, [property: Id(0)] StagePage? Page) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Stage.DecideShow(this, work);
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class StageActions
{
    public const string Show = "room.stage";
    public const string Screen = "room.screen";
    public const string Film = "room.film";
    public const string Conference = "room.conference";
}
