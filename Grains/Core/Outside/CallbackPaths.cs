namespace Grains.Core;

/// <summary>Where providers call the hub. They sign their calls instead of sending a session.</summary>
public static class CallbackPaths
{
    public const string Payments = "/api/payments";
}
