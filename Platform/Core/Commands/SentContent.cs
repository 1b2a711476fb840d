using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Platform.Core;

/// <summary>How a command compares with the one that was stored under its id.</summary>
public enum Repeat
{
    Same,

    /// <summary>The first one left nothing to compare with.</summary>
    Unknown,
    Changed,
}

/// <summary>
/// What the current HTTP request says, and whether it turned out to repeat an earlier one. It flows with the request, so
/// that a feature on <see cref="CommandRunner"/> has nothing to pass on.
/// </summary>
public sealed class SentContent : IDisposable
{
    private const string GrainKey = "sent-content";
    private const int FingerprintBytes = 16;

    private static readonly AsyncLocal<SentContent?> Current = new();

    private Lazy<byte[]>? _digest;

    private SentContent(Func<byte[]> content) => _digest = new(() => SHA256.HashData(content()));

    /// <summary>Null unless the request's id was known already.</summary>
    public Repeat? Repeat { get; private set; }

    /// <summary>For a route that has begun its answer, and so has to refuse a changed repeat itself.</summary>
    public static bool IsChangedRepeat => Current.Value?.Repeat == Platform.Core.Repeat.Changed;

    /// <param name="content">The operation and its arguments. Only called where a command has an id.</param>
    public static SentContent Begin(Func<byte[]> content) => Current.Value = new SentContent(content);

    /// <summary>Adds what a route reads by itself.</summary>
    public static void Include(byte[] part)
    {
        if (Current.Value is { _digest: { } before } sent)
        {
            sent._digest = new(() => SHA256.HashData([.. before.Value, .. part]));
        }
    }

    /// <summary>Adds an uploaded file, and leaves it at its end.</summary>
    public static async Task IncludeAsync(Stream file, CancellationToken cancellation)
    {
        file.Position = 0;
        Include(await SHA256.HashDataAsync(file, cancellation));
    }

    /// <summary>For a log, which holds the content itself and has compared it.</summary>
    public static void Note(Repeat? repeat) => Current.Value?.Repeat ??= repeat;

    /// <summary>Notes that the id is known, with the fingerprint that was stored for it.</summary>
    public static void Compare(string id, string? stored)
    {
        if (stored is null || Fingerprint(id) is not { } own)
        {
            Note(Platform.Core.Repeat.Unknown);
            return;
        }

        Note(own == stored ? Platform.Core.Repeat.Same : Platform.Core.Repeat.Changed);
    }

    /// <summary>Keyed with the id, so that two commands with the same content do not look alike. Null outside a request.</summary>
    public static string? Fingerprint(string id)
    {
        if ((RequestContext.Get(GrainKey) as byte[] ?? Current.Value?._digest?.Value) is not { } digest)
        {
            return null;
        }

        var hash = HMACSHA256.HashData(Encoding.UTF8.GetBytes(id), digest);
        return Base64Url.EncodeToString(hash.AsSpan(0, FingerprintBytes));
    }

    /// <summary>Leaves no fingerprint of this request, because it holds a password.</summary>
    internal static void Withhold() => Current.Value?._digest = null;

    /// <summary>Lets the grain that is called take the fingerprint, on whichever silo it runs.</summary>
    internal static async Task<T> PassOn<T>(Func<Task<T>> call)
    {
        if (Current.Value?._digest is { } digest)
        {
            RequestContext.Set(GrainKey, digest.Value);
        }

        return await call();
    }

    /// <summary>Work that outlives the request takes no fingerprint of it.</summary>
    public void Dispose() => _digest = null;
}
