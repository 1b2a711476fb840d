namespace Platform.Http;

/// <summary>A feature that takes uploads. It decides who may add one and who may see it.</summary>
public interface IMediaOwner
{
    /// <summary>Whether a request may be as large as a video.</summary>
    bool TakesVideo => false;

    /// <summary>Whether files of any kind may be attached.</summary>
    bool TakesFiles => false;

    /// <summary>Each place has one owner.</summary>
    bool Owns(MediaPlace place);

    /// <summary>Null if the member may upload there now.</summary>
    Task<Refusal?> AuthorizeUploadAsync(MediaPlace place, string member, CancellationToken cancellation);

    Task<bool> MaySeeAsync(MediaRow row, string member, CancellationToken cancellation);

    /// <summary>Called before an upload is sent to the member.</summary>
    Task ServedAsync(MediaRow row, string member) => Task.CompletedTask;
}

/// <summary>Where an upload belongs. One of the three ids is set.</summary>
public sealed record MediaPlace(string? Gathering, string? Consultation, string? Transfer)
{
    public string Id => Gathering ?? Consultation ?? Transfer ?? "";
}
