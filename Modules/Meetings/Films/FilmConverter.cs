using Grains.Gatherings;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Modules.Meetings;

/// <summary>This node's ffmpeg for films. It converts one at a time.</summary>
internal sealed class FilmConverter(IOptions<UploadOptions> options, TimeProvider clock, ILogger<FilmConverter> log)
    : IWebFeature,
        IDisposable
{
    /// <summary>The name of the file in its folder.</summary>
    public const string Input = "in";

    private readonly MediaTool _ffmpeg = new(["ffmpeg"], atOnce: 1, log);

    private bool Converts => options.Value.ConvertSeconds > 0 && _ffmpeg.Program is not null;

    /// <summary>What can be said against a file without running anything.</summary>
    public Refusal? Validate(Stream file) =>
        (Recording.Probe(file) ?? (Converts ? Recording.ProbeHevc(file) : null)) switch
        {
            { } known => known.Duration > FilmLimits.MaxLength.TotalSeconds ? FilmRefusals.TooLong : null,
            _ => Converts ? null : FilmRefusals.NoConverter,
        };

    internal FilmConversion Begin(DirectoryInfo folder) => new(Converts ? _ffmpeg : null, folder, clock);

    public void Dispose() => _ffmpeg.Dispose();
}
