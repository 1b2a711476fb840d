namespace Grains.Gatherings;

/// <summary>The 95 % score interval of a share (Wilson, 1927). Without a sample it is 0 to 1.</summary>
public static class Wilson
{
    private const double Z = 1.96;

    public static double Lower(int agreed, int judged) => agreed == 0 ? 0 : Bound(agreed, judged, -Z);

    public static double Upper(int agreed, int judged) => agreed == judged ? 1 : Bound(agreed, judged, Z);

    private static double Bound(double agreed, double judged, double z) =>
        (agreed + (z * z / 2) + (z * Math.Sqrt((agreed * (judged - agreed) / judged) + (z * z / 4))))
        / (judged + (z * z));
}
