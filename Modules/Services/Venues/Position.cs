using System.Text.Json.Serialization;

namespace Modules.Services;

/// <summary>GPS gives WGS-84. Maps of China give GCJ-02 (高德, 腾讯) or BD-09 (百度), which are hundreds of metres off.</summary>
internal enum CoordinateSystem
{
    Wgs84,
    Gcj02,
    Bd09,
}

/// <summary>Coordinates as somebody has them. There is no usual system: a guess would move the place to another block.</summary>
internal sealed record Coordinates(
    [property: JsonRequired] CoordinateSystem System,
    [property: JsonRequired] double Latitude,
    [property: JsonRequired] double Longitude
);

/// <summary>A point in WGS-84, in degrees.</summary>
internal readonly record struct Position(double Latitude, double Longitude)
{
    private const double Stored = 1_000_000;
    private const double Radian = Math.PI / 180;
    private const double EarthMetres = 6_371_000;

    public long StoredLatitude => (long)Math.Round(Latitude * Stored);

    public long StoredLongitude => (long)Math.Round(Longitude * Stored);

    public static Position OfStored(long latitude, long longitude) => new(latitude / Stored, longitude / Stored);

    /// <summary>
    /// Null: it is not on Earth, as when latitude and longitude of a place in China have changed places. 0,0 is what
    /// tables say for "unknown".
    /// </summary>
    public static Position? From(Coordinates? given) =>
        given is not { Latitude: >= -90 and <= 90, Longitude: >= -180 and <= 180 } or { Latitude: 0, Longitude: 0 }
            ? null
            : given.System switch
            {
                CoordinateSystem.Wgs84 => new Position(given.Latitude, given.Longitude),
                CoordinateSystem.Gcj02 => FromGcj02(given.Latitude, given.Longitude),
                _ => FromBd09(given.Latitude, given.Longitude),
            };

    /// <summary>As the crow flies, on a flat map: within a province that is less than a thousandth off.</summary>
    public int MetresTo(Position other)
    {
        var east = (other.Longitude - Longitude) * Math.Cos((Latitude + other.Latitude) / 2 * Radian);
        return (int)Math.Round(double.Hypot(east, other.Latitude - Latitude) * Radian * EarthMetres);
    }

    private static Position FromBd09(double latitude, double longitude)
    {
        const double Wave = Math.PI * 3000 / 180;
        var (x, y) = (longitude - 0.0065, latitude - 0.006);
        var (length, angle) = (
            double.Hypot(x, y) - (0.00002 * Math.Sin(y * Wave)),
            Math.Atan2(y, x) - (0.000003 * Math.Cos(x * Wave))
        );
        return FromGcj02(length * Math.Sin(angle), length * Math.Cos(angle));
    }

    /// <summary>Only the way there is known. Three rounds find the way back to within a centimetre.</summary>
    private static Position FromGcj02(double latitude, double longitude)
    {
        var found = new Position(latitude, longitude);
        var isInChina = longitude is >= 72.004 and <= 137.8347 && latitude is >= 0.8293 and <= 55.8271;
        for (var round = 0; isInChina && round < 3; round++)
        {
            var (north, east) = found.Shift();
            found = new Position(latitude - north, longitude - east);
        }

        return found;
    }

    /// <summary>What GCJ-02 adds here, by the commonly published formula on the Krasovsky ellipsoid.</summary>
    private (double North, double East) Shift()
    {
        const double Axis = 6_378_245,
            Eccentricity = 0.006693421622965943;
        var (x, y) = (Longitude - 105, Latitude - 35);
        var ripple = (20 * double.SinPi(6 * x)) + (20 * double.SinPi(2 * x));
        var north =
            -100
            + (2 * x)
            + (3 * y)
            + (0.2 * y * y)
            + (0.1 * x * y)
            + (0.2 * Math.Sqrt(Math.Abs(x)))
            + (
                (
                    ripple
                    + (20 * double.SinPi(y))
                    + (40 * double.SinPi(y / 3))
                    + (160 * double.SinPi(y / 12))
                    + (320 * double.SinPi(y / 30))
                )
                * 2
                / 3
            );
        var east =
            300
            + x
            + (2 * y)
            + (0.1 * x * x)
            + (0.1 * x * y)
            + (0.1 * Math.Sqrt(Math.Abs(x)))
            + (
                (
                    ripple
                    + (20 * double.SinPi(x))
                    + (40 * double.SinPi(x / 3))
                    + (150 * double.SinPi(x / 12))
                    + (300 * double.SinPi(x / 30))
                )
                * 2
                / 3
            );
        var curve = 1 - (Eccentricity * Math.Pow(Math.Sin(Latitude * Radian), 2));
        return (
            north / (Axis * (1 - Eccentricity) / Math.Pow(curve, 1.5) * Radian),
            east / (Axis / Math.Sqrt(curve) * Math.Cos(Latitude * Radian) * Radian)
        );
    }
}
