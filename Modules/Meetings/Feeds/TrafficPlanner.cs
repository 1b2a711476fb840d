using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What viewers would get of a screen or a film that began now.</summary>
/// <param name="Viewers">Those inside who are not on site; none unless the meeting is open.</param>
/// <param name="Rate">Bytes a second of a screen for each of them; absent without a limit.</param>
/// <param name="Scrolls">A screen can be followed while it scrolls.</param>
/// <param name="PageSeconds">Until a page of dense text has reached the last viewer.</param>
internal sealed record TrafficPlan(int Viewers, int? Rate, bool Scrolls, int PageSeconds, FilmPlan[] Films);

/// <param name="Fits">False if even that rendition is too large, so that it will stall.</param>
internal sealed record FilmPlan(string Film, FilmQuality Quality, FilmQuality HallQuality, bool Fits);

/// <summary>Plans a room's pictures before they are sent. The presenter is shown the plan by which a film is then played.</summary>
internal sealed class TrafficPlanner(IRoomTraffic traffic, IGrainFactory grains, FilmAccess access, MediaStore media)
    : IWebFeature
{
    /// <summary>Bytes a second: one voice on its way to one listener, and scrolling text.</summary>
    private const double VoiceRate = 3_125;
    private const int ScrollRate = 70_000;

    /// <summary>A page of 1,500 Chinese characters at 1080p, and at the lowest resolution that Hub's page sends.</summary>
    private const double SharpPageBytes = 190_000;
    private const double SmallPageBytes = 52_000;

    /// <summary>Hub's page lowers the resolution until a page takes no longer.</summary>
    private const double AimedPageSeconds = 6.5;

    /// <summary>A film's rate varies, and players have to get ahead of it.</summary>
    private const double Headroom = 1.25;

    public async Task<TrafficPlan> Plan(StageCaller caller)
    {
        var (crowd, rates) = await Measure(caller);
        var films = new List<FilmPlan>();
        foreach (var film in (await access.Visible(caller)).Where(static it => it.Media is not null))
        {
            films.Add(await Plan(film, crowd, rates));
        }

        var rate = rates?.ForPictures(crowd.OnFullestNode);
        var seconds = rate is { } each ? Math.Clamp(AimedPageSeconds, SmallPageBytes / each, SharpPageBytes / each) : 1;
        return new TrafficPlan(crowd.Viewers, rate, rate is not < ScrollRate, (int)Math.Ceiling(seconds), [.. films]);
    }

    public async Task<FilmPlan> Plan(StageCaller caller, Film film)
    {
        var (crowd, rates) = await Measure(caller);
        return await Plan(film, crowd, rates);
    }

    private async Task<(FeedCrowd Crowd, RoomRates? Rates)> Measure(StageCaller caller)
    {
        var isOpen = caller.Gathering.Terms.State == GatheringState.Open;
        var inside = isOpen ? await grains.GetGrain<IFeedGrain>(caller.Id).GetCrowd() : null;
        var crowd = inside ?? new FeedCrowd(0, 0);
        return (
            crowd,
            traffic.RatesOf(caller.Id, caller.Proceedings.Voice is null ? 0 : crowd.OnFullestNode * VoiceRate)
        );
    }

    private async Task<FilmPlan> Plan(Film film, FeedCrowd crowd, RoomRates? rates)
    {
        if (rates is null || await RenditionsOf(film) is not [_, ..] renditions)
        {
            return new FilmPlan(film.Id, FilmQuality.Full, FilmQuality.Full, Fits: true);
        }

        var hall = Best(renditions.FindAll(static it => it.Quality != FilmQuality.Sound), rates.Hall);
        var each = (rates.All - Math.Min(hall.Rate, rates.Hall)) / Math.Max(1, crowd.OnFullestNode);
        var viewers = Best(renditions, each);
        return new FilmPlan(film.Id, viewers.Quality, hall.Quality, viewers.Rate <= each);
    }

    /// <summary>The first that fits, or else the smallest.</summary>
    private static (FilmQuality Quality, double Rate) Best(
        List<(FilmQuality Quality, double Rate)> renditions,
        double rate
    ) => renditions.FirstOrDefault(it => it.Rate <= rate, renditions.OrderBy(static it => it.Rate).FirstOrDefault());

    private async Task<List<(FilmQuality Quality, double Rate)>> RenditionsOf(Film film)
    {
        var renditions = new List<(FilmQuality, double)>();
        foreach (var quality in Enum.GetValues<FilmQuality>().DistinctBy(film.FileOf))
        {
            if (film.FileOf(quality) is { } id && await media.FindAsync(id) is { } file)
            {
                renditions.Add((quality, film.RateOf(file.Bytes) * Headroom));
            }
        }

        return renditions;
    }
}
